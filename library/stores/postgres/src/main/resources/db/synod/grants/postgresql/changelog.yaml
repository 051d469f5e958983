# Liquibase: include this file after the tables, and set the parameter synod_user.
databaseChangeLog:
  - changeSet:
      id: grants
      author: synod
      runOnChange: true
      changes:
        - sqlFile:
            path: db/synod/grants/postgresql/R__synod_grants.sql
            splitStatements: false
