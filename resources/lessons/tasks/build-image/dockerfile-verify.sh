. /opt/orrery/lesson.sh
file=/root/site/Dockerfile
written() { [ -s $file ] || found "The file $file is missing or empty. Write it in the Editor, and save it"; }
instructions() { tr -d '\r' < $file | grep -Ei "^ *($1) "; }
has_base() {
  local base
  written || return
  base=$(instructions FROM | tail -1 | awk '{ print $2 }')
  [ -n "$base" ] || found 'The Dockerfile has no FROM line' || return
  same_value nginx:1.27-alpine "$base" || found "The Dockerfile starts from $base. Write nginx:1.27-alpine after FROM"
}
copies() {
  local lines name
  written || return
  lines=$(instructions 'COPY|ADD')
  [ -n "$lines" ] || found 'The Dockerfile has no COPY line' || return
  [[ $lines != *' /root/'* ]] || found 'COPY reads from the directory of the Dockerfile. Leave /root/site/ out of the file names' || return
  for name in index.html style.css; do
    [[ $lines == *$name* || $lines == *'*'* || $lines =~ \ \./?\  ]] || found "No COPY line names $name" || return
  done
  instructions 'COPY|ADD|WORKDIR' | grep -Eq '/usr/share/nginx/html(/|"| |$)' ||
    found "The Dockerfile copies to ${lines##* }. nginx reads its pages from /usr/share/nginx/html/"
}
check 'It starts from nginx:1.27-alpine' has_base
check 'It copies both files to /usr/share/nginx/html/' copies
