set -e
# The part before the first slash names the registry.
docker tag site:1.0 localhost:5000/site:1.0
docker push localhost:5000/site:1.0
