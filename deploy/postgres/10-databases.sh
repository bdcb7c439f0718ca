#!/bin/sh
# One database and one role per service; no service can open another's.
# It creates only what is missing, because `deploy/compose up` runs it at every start.
set -eu
make() {
  psql -q -v ON_ERROR_STOP=1 -v name="${DATABASE_PREFIX:-}$1" -v secret="$2" --username postgres <<'SQL'
SELECT format('CREATE ROLE %I LOGIN PASSWORD %L', :'name', :'secret')
WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'name') \gexec
SELECT format('CREATE DATABASE %I OWNER %I', :'name', :'name')
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'name') \gexec
REVOKE ALL ON DATABASE :"name" FROM PUBLIC;
SQL
}
make identity "$IDENTITY_DB_PASSWORD"
make order "$ORDER_DB_PASSWORD"
make store "$STORE_DB_PASSWORD"
make dispatch "$DISPATCH_DB_PASSWORD"
make webhook "$WEBHOOK_DB_PASSWORD"
make recycling "$RECYCLING_DB_PASSWORD"
make booking "$BOOKING_DB_PASSWORD"
make city "$CITY_DB_PASSWORD"
