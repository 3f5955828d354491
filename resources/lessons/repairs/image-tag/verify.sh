. /opt/orrery/lesson.sh
images() { kubectl -n shop get pods -l app=storefront -o 'jsonpath={.items[*].spec.containers[0].image}'; }
wanted='([^ ]*/)?nginx:1\.27[.0-9]*-alpine[^ ]*'
updated() {
  saying 'The Deployment asks for the image \(.)' prints "^$wanted\$" field deployment/storefront '.spec.template.spec.containers[0].image' -n shop &&
    { prints "^$wanted $wanted\$" images || found "Its pods have the images: $(images)."; }
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'The Deployment runs the Alpine build of nginx 1.27' updated
guard 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
