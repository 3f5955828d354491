image=localhost:5000/kiosk:{{param.version}}
{{#hard}}
# A file that is not in the build context cannot reach a layer.
echo deploy.key > kiosk/.dockerignore
{{/hard}}
# USER comes after RUN, which writes to a directory that root owns.
printf '%s\n' '{{param.mark.line}}' 'USER {{param.uid}}' >> kiosk/Dockerfile
docker build --build-arg RELEASE={{param.version}} -t $image kiosk
# The kubelet pulls from the registry. It does not see Docker's own store.
docker push $image
{{#hard}}
docker save -o answers/kiosk.tar $image
{{/hard}}
kubectl -n {{param.ns}} set image deployment/kiosk kiosk=$image
