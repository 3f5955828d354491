. /opt/orrery/lesson.sh
from_secret() {
  saying 'The password is not in DB_PASSWORD of a running container' \
    prints '^example-only$' kubectl -n shop exec deployment/storefront -- printenv DB_PASSWORD || return 1
  # A value of $(OTHER) takes that variable.
  satisfies deployment/storefront '.spec.template.spec.containers[0]
    | def variable($name): .env // [] | map(select(.name == $name)) | last;
    variable((variable("DB_PASSWORD").value // "" | capture("^[$][(](?<name>.+)[)]$").name) // "DB_PASSWORD") as $variable
    | if $variable then $variable.valueFrom.secretKeyRef.name == "database"
      else any(.envFrom[]?; .secretRef.name == "database") end' -n shop ||
    found 'New pods would not get DB_PASSWORD from the Secret database'
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'DB_PASSWORD holds the password from the Secret' from_secret
guard 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
guard 'The Deployment does not contain the password' saying 'Anyone who can read the Deployment can read the password' \
  not prints example-only field deployment/storefront '.spec}{.metadata.annotations' -n shop
