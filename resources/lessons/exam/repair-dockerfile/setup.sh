set -e
. /opt/orrery/lesson.sh
mkdir -p badge/site
echo '<h1>Badge printer</h1>' > badge/site/index.html
cat > badge/start.sh <<'EOF'
#!/bin/sh
set -e
date > /srv/cache/started
exec httpd -f -p 8000 -h /srv/site
EOF
cat > badge/Dockerfile <<'EOF'
ARG EDITION=community
FROM busybox:1.36
WORKDIR /srv
USER nobody
{{param.fault.line}}
COPY start.sh .
RUN mkdir cache && echo "$EDITION" > site/edition.txt
EXPOSE 8000
CMD ["/srv/start.sh"]
EOF
md5sum badge/start.sh badge/site/index.html > /opt/orrery/sources
keep_originals /opt/orrery/sources
