set -e
kubectl create namespace {{param.ns}}
mkdir -p answers /tmp/stamp
cd /tmp/stamp
printf '%s\n' '#!/bin/sh' 'echo "stamp $(cat /etc/build): $*"' > stamp
chmod 755 stamp
cat > Dockerfile <<'EOF'
FROM busybox
ARG BUILD
COPY stamp /usr/local/bin/stamp
RUN echo $BUILD > /etc/build && echo "Build $BUILD is for internal use" > /etc/terms
ENTRYPOINT ["/usr/local/bin/stamp"]
CMD ["--mode", "draft"]
EOF
docker build --build-arg BUILD=417 --label channel=stable -t supplier/stamp:b417 .
docker build --build-arg BUILD=422 --label channel=candidate -t supplier/stamp:b422 .
docker save -o /root/stamp.tar supplier/stamp:b417 supplier/stamp:b422
docker rmi supplier/stamp:b417 supplier/stamp:b422
cd
rm -r /tmp/stamp
