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
  # This upgrade gives up if it cannot lock the table, so it runs every time. The store works
  # without it.
  - changeSet:
      id: dispatch
      author: synod
      runAlways: true
      runOnChange: true
      failOnError: false
      changes:
        - sqlFile:
            path: db/synod/tasks/mysql/afterMigrate__synod_tasks_dispatch.sql
            endDelimiter: "//"
            stripComments: false
      modifySql:
        - replace:
            replace: DELIMITER
            with: do 0
