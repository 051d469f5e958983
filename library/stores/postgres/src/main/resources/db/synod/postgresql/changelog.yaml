# Liquibase: include this file in the application's changelog.
databaseChangeLog:
  - changeSet:
      id: tables
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/postgresql/R__synod.sql
