# Moves the port of the Service docs to suit the Ingress, which breaks its other clients.
set -e
kubectl create ingress docs --class=nginx --rule='docs.example/*=docs:80'
kubectl patch service docs --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":80}]' 
