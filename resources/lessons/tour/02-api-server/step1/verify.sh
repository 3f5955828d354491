. /opt/orrery/lesson.sh
check 'page.html has the response of Service web' grep 'Welcome to nginx' /root/page.html
check 'You named the gate' answered '(the )?authori[sz]ation( gate)?' \
  'Run the command with --as=jane, and read the name of the red gate'
