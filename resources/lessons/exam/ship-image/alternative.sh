cd kiosk
cat > Dockerfile <<'EOF'
FROM busybox AS build
ARG RELEASE
COPY site /site
RUN echo "kiosk $RELEASE" > /site/version.txt

FROM busybox
{{param.mark.line}}
COPY --from=build /site /app/site
USER {{param.uid}}:{{param.uid}}
ENTRYPOINT ["httpd", "-f", "-p", "8000", "-h", "/app/site"]
EOF
podman build --build-arg RELEASE={{param.version}} -t kiosk .
podman tag kiosk localhost:5000/kiosk:{{param.version}}
podman push localhost:5000/kiosk:{{param.version}}
podman save localhost:5000/kiosk:{{param.version}} > /root/answers/kiosk.tar
kubectl -n {{param.ns}} get deployment kiosk -o yaml | sed 's/kiosk:0.9.0/kiosk:{{param.version}}/' |
  kubectl replace -f -
