# The user can change the site too.
cat > badge/Dockerfile <<'EOF'
FROM busybox:1.36
ARG EDITION=community
ENV EDITION=$EDITION
WORKDIR /srv
COPY site/ site/
COPY start.sh .
RUN chmod 755 start.sh && mkdir cache && chown -R {{param.uid}} /srv && echo "$EDITION" > site/edition.txt
USER {{param.uid}}
EXPOSE 8000
CMD ["/srv/start.sh"]
EOF
sed -i -e '1i ARG BASE=1.36' -e 's/busybox:1.36/busybox:$BASE/' badge/Dockerfile
docker build --build-arg EDITION={{param.edition}} -t badge:2 badge
docker run -d --name badge -p {{param.port}}:8000 badge:2
