# The value is written into the Dockerfile, so the argument does nothing.
cat > badge/Dockerfile <<'EOF'
FROM busybox:1.36
ARG EDITION=community
ENV EDITION={{param.edition}}
WORKDIR /srv
COPY site/ site/
COPY start.sh .
RUN chmod 755 start.sh && mkdir cache && chown {{param.uid}} cache && echo {{param.edition}} > site/edition.txt
USER {{param.uid}}
EXPOSE 8000
CMD ["/srv/start.sh"]
EOF
sed -i -e '1i ARG BASE=1.36' -e 's/busybox:1.36/busybox:$BASE/' badge/Dockerfile
docker build --build-arg EDITION={{param.edition}} -t badge:2 badge
docker run -d --name badge -p {{param.port}}:8000 badge:2
