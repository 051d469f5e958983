spring:
  datasource:
    url: jdbc:postgresql://ledger-rw.shop/app
