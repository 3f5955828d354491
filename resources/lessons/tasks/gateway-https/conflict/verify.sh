. /opt/orrery/wiki.sh
# A learner who has gone ahead gets the redirect, which the wiki does not log.
tried() { got_request /who-wins || redirects || found 'No request for /who-wins has arrived yet'; }
check 'You have sent the request' tried
