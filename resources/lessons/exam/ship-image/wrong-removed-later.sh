# The key is gone from the container, and still in the layer that copied it.
image=localhost:5000/kiosk:{{param.version}}
printf '%s\n' 'RUN rm deploy.key' '{{param.mark.line}}' 'USER {{param.uid}}' >> kiosk/Dockerfile
docker build --build-arg RELEASE={{param.version}} -t $image kiosk
docker push $image
docker save -o answers/kiosk.tar $image
kubectl -n {{param.ns}} set image deployment/kiosk kiosk=$image
