image=localhost:5000/stamp:{{param.version}}
docker load -i stamp.tar
# docker inspect shows the labels of each build.
docker tag supplier/stamp:b{{param.channel.build}} $image
docker push $image
docker save -o answers/stamp.tar $image
# The args of a container replace CMD, and its command replaces ENTRYPOINT.
kubectl -n {{param.ns}} run stamp --image=$image --restart=Never -- --mode {{param.mode}}
kubectl -n {{param.ns}} run terms --image=$image --restart=Never --command -- cat /etc/terms
{{#hard}}
mkdir derived
printf '%s\n' "FROM $image" 'CMD ["--mode", "{{param.mode}}"]' > derived/Dockerfile
docker build -t $image-{{param.mode}} derived
docker push $image-{{param.mode}}
{{/hard}}
