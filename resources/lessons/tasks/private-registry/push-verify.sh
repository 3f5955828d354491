. /opt/orrery/lesson.sh
manifest() {
  curl -fsS -m 2 -u orrery:orrery-password localhost:5001/v2/billing/invoices/manifests/2.0 \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json'
}
check 'The registry has billing/invoices:2.0' manifest
check 'It is the image invoices:2.0' prints "$(cat /opt/orrery/image-id)" manifest
guard 'The registry still demands a password' \
  prints '^401$' curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:5001/v2/
