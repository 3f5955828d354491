cd badge
cat > Dockerfile <<'EOF'
ARG EDITION=community
ARG BASE
FROM busybox:${BASE:-1.36}
ARG EDITION
COPY site /srv/site
COPY --chmod=755 start.sh /srv/
RUN adduser -D -H -u {{param.uid}} badge && mkdir -m 1777 /srv/cache && echo "$EDITION" > /srv/site/edition.txt
ENV EDITION="${EDITION}"
USER badge
ENTRYPOINT ["/srv/start.sh"]
EOF
docker build --build-arg EDITION={{param.edition}} --tag badge:2 .
docker run --detach --name=badge --publish {{param.port}}:8000 badge:2
