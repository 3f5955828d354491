# Model-written word lists for English.

# They carry no subject, and are dropped.
dropped: a about actually also although always completely entirely quite rather totally am among an and any anymore anyone anything are as at basically be because been being
  between but by can constantly could currently d did do does doing either else even ever exactly for from had has have he hello her here hey hi him
  his however i if in into is it its itself just kindly lately let lets like ll m may maybe me might mine must my of on onto or our per please pls
  possible quickly re really s seems shall she should simply since so some somehow somebody someone still such suddenly t than thanks that the their them then
  there these they thing things this those though to today tonight upon us ve very via wanna want was we were whether while whose will wish with would
  yesterday yet you your monday tuesday wednesday thursday friday saturday sunday

# They break ties. They decide only in a wish that has nothing else.
weak: after again all already app application back best certain check cluster current difference different display each every everything example
  find full get give go going good got happen help how know kubernetes list look make mean need now one open out over own particular put random reason right see setup show
  something specific staging stuff take tell through too try up use used using versus view vs way what when where which whole whom
  bit couple few little lot moment second idea page able peek glance bring come
  easy easily simple nice proper properly actual entire exact typical usual normally handy cool awesome stupid damn weird strange
  boring heavy huge massive tons bunch plenty extra brand morning afternoon evening week sometimes often soon immediately instantly
  automatically manually directly figure think wonder curious guess hope love prefer trying attempt around along across within
  orrery ours kind sort third fourth fifth

# The first word of each line stands for the others.
synonyms:
  - delete remove destroy erase purge nuke rm
  - change update modify edit alter tweak
  - reach access connect communicate talk accessible reachable contact speak
  - another other
  - stuck hang hung
  - gracefully politely gently cleanly carefully
  - environment env
  - variable var
  - argument arg
  - directory folder
  - build built
  - find found
  - add adding join
  - controlplane master
  - copy cp
  - resize expand grow enlarge
  - tls https ssl
  - certificate cert
  - configuration config configure
  - allow permit grant
  - block deny prevent
  - usage utilization utilisation consumption
  - memory ram
  - several multiple multi
  - repository repo
  - database db
  - practise practice
  - fail failure
  - broken busted borked
  - learn teach
  - user customer visitor
  - disable deactivate
  - previous prior
  - simulate sim pretend imagine emulate mimic
  - undo reverse
  - kubernetes k8s
  - flood bombard blast swamp spam
  - link wire
  - explain narrate
  - 2 two
  - 3 three
  - 4 four
  - 5 five
  - 6 six
  - 10 ten
  - 20 twenty
  - understand understood
  - animation animated
  - die dies died dying
  - kill murder slay zap
  - app application website site program microservice
  - problem issue trouble
  - fix repair mend solve cure
  - picture diagram drawing
  - big bigger large larger
  - small smaller tiny
  - fewer less
  - reduce decrease lower
  - increase raise bump
  - replica instance
  - lose lost loss
  - run ran
  - send sent
  - write wrote written
  - choose chose chosen pick
  - keep kept
  - make made
  - go went
  - start begin launch
  - beginner newbie novice noob
  - colleague coworker teammate friend boss
  - student pupil
  - color colour
  - visualize visualise
  - maximize maximise
  - terminal console
  - computer laptop pc macbook
  - documentation doc
  - information info
  - production prod
  - past earlier ago
  - mistake accident accidentally
  - slow sluggish laggy
  - lesson tutorial
  - quiz quizzes
  - experiment tinker
  - freeze frozen
  - hide hidden
  - eat consume hog
  - watch observe
  - night nightly overnight
  - day daily
  - hour hourly
  - hint clue
  - validate lint
  - ok okay fine alright

# Everyday names of kinds.
kinds:
  Pod: container containers
  Node: worker workers machine machines server servers host hosts box vm vms
  PersistentVolumeClaim: claim claims
  Secret: password passwords
  CronJob: cron crontab
  NetworkPolicy: firewall firewalls

# Short names of kinds that are also English words.
ambiguous: limits ip ips deploy no

# Each means the same written as one word or as several. So does every kind.
compounds: apiserver kubeproxy controlplane controllermanager containerruntime metricsserver nameserver hostname loadbalancer nodeport targetport
  containerport clusterip crashloop crashloopbackoff imagepullbackoff rollback rollout shutdown login timeout backup addon fullscreen flashcard
  checkpoint breakpoint screenshot sidebar timeline portforward autoscale healthcheck setup

# The stemmer would confuse them with other words.
unstemmed: terminal settings scheduler exercise experiment helm news presentation
