name={{cluster}} region={{region}}
{{#postgresql}}
parameters=ParameterName=rds.force_ssl,ParameterValue=1,ApplyMethod=immediate
{{/postgresql}}
{{^postgresql}}
parameters="ParameterName=require_secure_transport,ParameterValue={{#aurora}}ON{{/aurora}}{{^aurora}}1{{/aurora}},ApplyMethod=immediate
  ParameterName=log_bin_trust_function_creators,ParameterValue=1,ApplyMethod=immediate
  ParameterName={{isolation-parameter}},ParameterValue=READ-COMMITTED,ApplyMethod=immediate"
{{/postgresql}}

{{> aws/wait.sh}}

# sh tables.sh
run_tables() {
  cd "$directory"
  address=$(describe Endpoint{{^aurora}}.Address{{/aurora}})
  secret=$(describe MasterUserSecret.SecretArn)
  password=$(aws secretsmanager get-secret-value --region $region --secret-id "$secret" \
    --query SecretString --output text | jq -er .password)
  [ -f global-bundle.pem ] ||
    curl -fsSO https://truststore.pki.rds.amazonaws.com/global/global-bundle.pem
{{#postgresql}}
  PGPASSWORD=$password psql \
    "host=$address user=service dbname={{database}} sslmode=verify-full sslrootcert=global-bundle.pem" \
    -v ON_ERROR_STOP=1 -f schema.sql
{{/postgresql}}
{{^postgresql}}
  MYSQL_PWD=$password mysql --host="$address" --user=service --ssl-mode=VERIFY_IDENTITY \
    --ssl-ca=global-bundle.pem {{database}} <schema.sql
{{/postgresql}}
  echo "$address"
}
