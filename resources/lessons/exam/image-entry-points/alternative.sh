image=localhost:5000/stamp:{{param.version}}
docker load < stamp.tar
for build in supplier/stamp:b417 supplier/stamp:b422; do
  if docker inspect $build | jq -e '.[0].Config.Labels.channel == "{{param.channel.name}}"'; then
    docker tag $build $image
  fi
done
docker save $image > answers/stamp.tar
podman load -i answers/stamp.tar
podman push $image
mkdir next
cat > next/Dockerfile <<EOF
FROM $image
ENTRYPOINT ["/usr/local/bin/stamp"]
CMD ["--mode", "{{param.mode}}"]
EOF
podman build -t $image-{{param.mode}} next
podman push $image-{{param.mode}}
kubectl -n {{param.ns}} create -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: stamp}
spec:
  restartPolicy: OnFailure
  containers:
  - {name: tool, image: "$image", args: [--mode, {{param.mode}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: terms}
spec:
  restartPolicy: OnFailure
  containers:
  - {name: tool, image: "$image", command: [sh, -c], args: [cat /etc/terms]}
EOF
