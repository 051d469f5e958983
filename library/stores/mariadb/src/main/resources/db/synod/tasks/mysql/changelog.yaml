# Liquibase: include this file in the application's changelog.
databaseChangeLog:
  - changeSet:
      id: tables
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/tasks/mysql/R__synod_tasks.sql
            endDelimiter: "//"
            stripComments: false
      # DELIMITER is a command of the mysql client and of Flyway, which the server does not know.
      modifySql:
        - replace:
            replace: DELIMITER
            with: do 0
