# The file follows the argument, and the variable does not.
cat > badge/Dockerfile <<'EOF'
FROM busybox:1.36
ARG EDITION=community
WORKDIR /srv
COPY site/ site/
COPY start.sh .
RUN chmod 755 start.sh && mkdir cache && chown {{param.uid}} cache && echo "$EDITION" > site/edition.txt
ENV EDITION={{param.edition}}
USER {{param.uid}}
EXPOSE 8000
CMD ["/srv/start.sh"]
EOF
{{#hard}}
sed -i -e '1i ARG BASE=1.36' -e 's/busybox:1.36/busybox:$BASE/' badge/Dockerfile
{{/hard}}
docker build --build-arg EDITION={{param.edition}} -t badge:2 badge
docker run -d --name badge -p {{param.port}}:8000 badge:2
