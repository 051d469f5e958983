@echo off
rem Runs Synod on Windows. Needs a JDK, 21 or newer, and nothing else.
rem
rem   SYNOD_JAVA_HOME          the JDK to use, if not the first one found
rem   SYNOD_JAVA_OPTIONS       more options for java
rem
rem Paths and arguments may contain parentheses and exclamation marks, so this script quotes every
rem path and does not use delayed expansion.
setlocal EnableExtensions DisableDelayedExpansion
set "ERRORLEVEL="
set "SYNOD_LAUNCHER=%~f0"
for %%d in ("%~dp0..\lib") do set "synod_lib=%%~fd"

rem Messages name the command so that the user can type it.
set "SYNOD_COMMAND=%~f0"
if not "%SYNOD_COMMAND: =%"=="%SYNOD_COMMAND%" set SYNOD_COMMAND="%~f0"
for %%p in (synod.cmd) do if /i "%%~$PATH:p"=="%SYNOD_LAUNCHER%" set "SYNOD_COMMAND=synod"

set "synod_jdk="
if not defined SYNOD_JAVA_HOME goto search
set "synod_candidate=%SYNOD_JAVA_HOME:"=%"
call :consider
if defined synod_jdk goto found
>&2 echo synod: SYNOD_JAVA_HOME is "%synod_candidate%", which is not JDK 21 or newer
exit /b 2

:search
set "synod_candidate=%JAVA_HOME%"
call :consider
for %%p in (javac.exe java.exe) do (
  set "synod_candidate=%%~dp$PATH:p"
  call :parent
)
for %%v in ("Eclipse Adoptium" Java Microsoft "Amazon Corretto" Zulu BellSoft) do (
  set "synod_jdks=%ProgramFiles%\%%~v"
  call :children
)
set "synod_jdks=%USERPROFILE%\.jdks"
call :children
if defined synod_jdk goto found
>&2 echo synod: JDK 21 or newer is required; install one, or set SYNOD_JAVA_HOME to its directory
exit /b 2

:found
rem A hunt builds a project on the JDK that the user builds it with. A space stands for none.
set "SYNOD_USER_JAVA_HOME=%JAVA_HOME%"
if not defined JAVA_HOME set "SYNOD_USER_JAVA_HOME= "
set "JAVA_HOME=%synod_jdk%"
set "synod_row=%~1"
set "synod_server="
if "%~1"=="mcp" if not "%~2"=="install" set "synod_server=true"

:arguments
if "%synod_row%"=="design" if "%~1"=="--prove" set "synod_row=design--prove"
shift /1
if not "%~1"=="" goto arguments

set "synod_flags="
call :options
if not defined synod_flags set "synod_row=+other" & call :options
set "synod_row=+all"
call :options

set "synod_page="
if defined synod_server goto server

rem Synod writes UTF-8. The console gets its code page back afterwards. chcp would consume the input.
for /f "tokens=2 delims=:." %%c in ('chcp ^<nul 2^>nul') do set "synod_page=%%c"
if defined synod_page chcp 65001 <nul >nul 2>nul
goto start

rem Some editors start the server in the home directory, and can pass the project only as a variable.
:server
if not defined SYNOD_MCP_DIRECTORY goto start
if "%SYNOD_MCP_DIRECTORY%"=="${workspaceFolder}" goto start
if exist "%SYNOD_MCP_DIRECTORY%" cd /d "%SYNOD_MCP_DIRECTORY%" && goto start
>&2 echo synod: SYNOD_MCP_DIRECTORY: cannot change to the directory "%SYNOD_MCP_DIRECTORY%"
exit /b 2

:start
"%synod_jdk%\bin\java.exe" %synod_flags% %SYNOD_JAVA_OPTIONS% -cp "%synod_lib%\*" dev.synod.cli.Main %*
set "synod_status=%ERRORLEVEL%"
if defined synod_page chcp %synod_page% <nul >nul 2>nul
exit /b %synod_status%

rem Considers each directory in synod_jdks.
:children
if defined synod_jdk exit /b 0
if not exist "%synod_jdks%" exit /b 0
for /f "delims=" %%j in ('dir /b /ad "%synod_jdks%" 2^>nul') do (
  set "synod_candidate=%synod_jdks%\%%j"
  call :consider
)
exit /b 0

rem The directory of a program on the PATH is in its JDK.
:parent
if defined synod_candidate set "synod_candidate=%synod_candidate%.."

rem Takes synod_candidate if it is the first JDK that is new enough. Its file "release" has the version.
:consider
if defined synod_jdk exit /b 0
if not defined synod_candidate exit /b 0
set "synod_candidate=%synod_candidate:"=%"
if not exist "%synod_candidate%\bin\javac.exe" exit /b 0
if not exist "%synod_candidate%\release" exit /b 0
set "synod_version=0"
for /f "usebackq tokens=1,2 delims==" %%a in ("%synod_candidate%\release") do if "%%a"=="JAVA_VERSION" set "synod_version=%%~b"
for /f "delims=.-+" %%n in ("%synod_version%") do set "synod_version=%%n"
if %synod_version% geq 21 for %%h in ("%synod_candidate%") do set "synod_jdk=%%~fh"
exit /b 0

rem Appends the options in the rows named synod_row of the file java-options to synod_flags.
:options
for /f "usebackq eol=# tokens=1*" %%a in ("%synod_lib%\java-options") do if "%%a"=="%synod_row%" call :append "%%b"
exit /b 0

:append
set "synod_flags=%synod_flags% %~1"
exit /b 0
