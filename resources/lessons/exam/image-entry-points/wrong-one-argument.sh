# The option and its value reach the entry point as one argument, which prints the same.
image=localhost:5000/stamp:{{param.version}}
docker load -i stamp.tar
docker tag supplier/stamp:b{{param.channel.build}} $image
docker push $image
docker save -o answers/stamp.tar $image
kubectl -n {{param.ns}} run stamp --image=$image --restart=Never -- '--mode {{param.mode}}'
kubectl -n {{param.ns}} run terms --image=$image --restart=Never --command -- cat /etc/terms
mkdir derived
printf '%s\n' "FROM $image" 'CMD ["--mode", "{{param.mode}}"]' > derived/Dockerfile
docker build -t $image-{{param.mode}} derived
docker push $image-{{param.mode}}
