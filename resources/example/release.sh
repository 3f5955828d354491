# Builds a service under the next version number, writes that number into its manifest, and rolls it out.
set -e
cd "$(dirname "$0")"
service=$1
case $service in
  storefront | catalogue | orders) ;;
  *) echo 'Usage: release.sh storefront|catalogue|orders' >&2; exit 2 ;;
esac

repository=localhost:5000/shop/$service
version=$(sed -n "s|.*$repository:v\([0-9]*\).*|\1|p" "manifests/$service.yaml")
image=$repository:v$((version + 1))

docker build --build-arg SERVICE="$service" -t "$image" services
docker push "$image"
sed -i "s|$repository:.*|$image|" "manifests/$service.yaml"
kubectl apply -f "manifests/$service.yaml"
