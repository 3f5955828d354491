. /opt/orrery/lesson.sh
check 'The pod web uses the image nginx:1.27' prints '(^|/)nginx:1\.27$' field pod/web '.spec.containers[0].image'
check 'It is ready' ready pod/web
check 'It answers on port 80' prints nginx curl -fsS -m 1 "http://$(field pod/web .status.podIP 2>/dev/null)"
