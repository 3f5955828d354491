# A new tag on the old image.
image=localhost:5000/kiosk:{{param.version}}
docker tag localhost:5000/kiosk:0.9.0 $image
docker push $image
tar -cf answers/kiosk.tar kiosk
kubectl -n {{param.ns}} set image deployment/kiosk kiosk=$image
