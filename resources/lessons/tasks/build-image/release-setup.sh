curl -fsS localhost:5000/v2/site/manifests/1.0 \
  -H 'Accept: application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json' |
  jq -r .config.digest > /opt/orrery/first-image
