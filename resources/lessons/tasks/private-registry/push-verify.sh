. /opt/orrery/lesson.sh
manifest() {
  curl -fsS -m 2 -u orrery:orrery-password localhost:5001/v2/billing/invoices/manifests/2.0 \
    -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json'
}
check 'The registry has billing/invoices:2.0' saying 'The registry does not serve that repository and tag' manifest
check 'It is the image invoices:2.0' saying 'The registry has no image under that name, or another one' \
  prints "$(cat /opt/orrery/image-id)" manifest
guard 'The registry still demands a password' saying 'A request without a password gets the status \(.)' \
  prints '^401$' curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:5001/v2/
