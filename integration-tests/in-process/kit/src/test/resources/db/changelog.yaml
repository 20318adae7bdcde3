databaseChangeLog:
  - changeSet:
      id: shop-1
      author: shop
      changes:
        - sqlFile:
            path: db/migration/V1__shop.sql
