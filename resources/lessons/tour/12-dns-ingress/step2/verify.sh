. /opt/orrery/lesson.sh
# Without DNS, only a request by address can have arrived just now.
answer_when prints Wget kubectl logs service/web --since=5s
check 'Pod client reaches web by name' kubectl exec client -- wget -qO- -T 1 web
