# Model-written: what users might type for each command of the app. Commas separate the phrasings.
file.open: open my yaml file, load a manifest, import a file, upload yaml, apply a file from my computer,
  deploy my own manifests, open an exercise from my teacher, load a zip, bring in my files, use my own yaml,
  pick a file from disk, load an assignment, open a replay file
file.openFolder: load a directory, open a helm chart, import a kustomization, open my project, use my repo,
  apply a whole folder, load a folder of manifests, import my chart, add a local directory, open a lesson folder,
  upload a directory, deploy from a folder
file.saveProgress:
  back up my progress, export my progress, download my progress, progress backup, keep my progress safe,
  move my progress to another computer, transfer my progress, progress to a file, back up my cards, back up exam results,
  take my progress with me, sync my progress
file.restoreProgress: import my progress, load my progress, upload my progress, open a progress file, merge my progress,
  recover my progress, I lost my progress, my progress is gone, progress from another computer, progress from the site,
  import my cards, import exam results
file.openResults: see my students' results, grade the class, who got stuck, class report, marks of my pupils,
  student progress table, collect homework, teacher dashboard, results as csv, review submissions, how did my class do,
  gradebook
file.savePicture: picture for a presentation,
  screenshot, take a screenshot, export the diagram, save as png, save the map as an image,
  download this picture, capture the screen, image for my slides, export an image, photo of this view,
  print the diagram, save this view
file.copyPicture: copy the diagram, screenshot to clipboard, copy as image, paste this into slides,
  put the map on the clipboard, copy this view, clipboard picture, copy a screenshot, paste the picture in chat,
  grab the image, copy the map, snip this
file.shareHtml: share this with a colleague, export the story as html, embed in my blog, send the story to someone,
  interactive export, save as a web page, iframe, publish the walkthrough, share what happened, show this to my team,
  share the story, send this to a friend, send this to a colleague, email the story, share this explanation,
  send the walkthrough
file.shareSvg: story as vector graphic, export svg, scalable image of the story, story for figma, vector export,
  svg for slides, save the storyboard as svg, editable drawing of the story, sharp image for print, story for inkscape,
  download svg, vector diagram
file.sharePng: story as an image, export the storyboard picture, png of the story, story for slides, comic strip image,
  save the chapters as a picture, storyboard screenshot, download the story image, bitmap of the story,
  story for powerpoint, one picture of all steps, post the story as an image
file.shareMarkdown: story as text, export notes, write up what happened, postmortem text, markdown export,
  story for the wiki, save the steps as a document, incident write up, paste the story in a ticket,
  text summary of the story, md file, export a written report
file.showWorkspace: where are my files, open in finder, open in file explorer, workspace location, shared folder,
  reveal my files, files on my computer, working directory, file manager, where are my manifests saved,
  browse the workspace, home folder of the lab
file.quit: exit, close the app, close orrery, shut the program, leave the application, I am done, bye, exit the program,
  close the window, quit orrery, stop orrery, end the session

lab.manage: my labs, switch to another lab, list my clusters, rename the lab, delete a lab, duplicate this lab,
  add a worker node, add a node, more machines, remove a worker from the lab, make the cluster bigger, change cluster,
  clone my cluster, open my other cluster, grow the cluster, I need another node, add a server, add another machine,
  new node, more nodes, switch labs, switch cluster, remove a node from the cluster, delete my lab
lab.new: create a cluster, fresh cluster, start over, start from scratch, empty cluster, clean slate, new sandbox,
  another cluster, cluster with more nodes, highly available cluster, cluster with an older kubernetes version,
  spin up a new environment, blank playground, make a big cluster, three control planes, start again, new cluster,
  start fresh, create a cluster with five nodes, set up a new lab, throw it all away and start over,
  cluster with many nodes, brand new cluster, build a cluster, make a fresh lab, clean cluster,
  bigger cluster from scratch, delete it all and start again
lab.checkpoints: save my work, snapshot the cluster, back up my lab, restore a snapshot, save the current state,
  load a saved state, export my lab, import a lab, save point, send my cluster to a colleague, keep this for later,
  restore a backup, save my progress, bookmark this state, return to my last save, make a checkpoint, share my lab,
  save, save the cluster, save this for later, save where I got to, take a snapshot, go back to my checkpoint,
  restore my saved cluster, back up the cluster, save my setup, keep a copy of the cluster, save my lab, load my save,
  store this state, restore point, save before I break it, come back to this later, restore an earlier save,
  export the cluster, checkpoint the lab, send my lab to someone, send the lab to a teacher
lab.addons: install an ingress controller, enable metrics server, install cert manager, add metallb, plugins,
  extensions, install extras, turn on the gateway api, optional components, install an addon, enable ingress nginx,
  add features to the cluster, install the dashboard
lab.traffic: load test, generate load, simulate users, stress test, send requests, hit my app with requests,
  benchmark my app, fake visitors, traffic generator, hammer the service, put load on the cluster, start some traffic,
  traffic spike, simulate traffic, lots of users, generate some requests, send test traffic, simulate heavy load,
  flood my app, how does it behave under load, how many requests can it handle, how much load can my app take,
  test my app under load, make some traffic, send visitors to my site, performance test, requests per second,
  black friday rush, push traffic through, latency of my app, error rate, success rate, response times
lab.notes: what is not simulated, what is fake here, unsupported features, simulation gaps, what did it ignore,
  is this realistic, what was skipped, limitations that I hit, missing features, what is not real, not implemented,
  simulator notes, is this cluster real, is this real kubernetes, how accurate is the simulation
lab.example: example cluster, demo application, sample app, open the shop, show me a real application, demo lab,
  a cluster with something running, microservices demo, something to explore, example lab, ready-made application,
  online store example
lab.suggestions: what can I try in the shop, suggestions, ideas for the example, put the shop back, reset the shop,
  restore the example, repair the shop, visit the shop, follow one order, shop experiments, place an order,
  show the suggestions again
lab.exercise: create homework, make an assignment, write a lesson for my students, turn this into an exercise,
  give this to my class, author a task, build a challenge for others, teacher tools, make a puzzle from this cluster,
  set an interview task, create my own lesson, hand this broken cluster to students, create training for my team,
  share this as an exercise, make a task for a colleague, create an exercise, make a quiz for students,
  prepare a workshop task, homework for a class, make a quiz, create a quiz, write a quiz, make my own exam
lab.restart: reboot the cluster, restart everything, restart the cluster, turn it off and on again, reboot all machines,
  power cycle the lab, restart the simulation, cold start, boot the cluster again, bounce the whole cluster,
  relaunch the lab, reboot the lab
lab.deleted: trash, recycle bin, undelete, bring back a deleted lab, I deleted my lab by accident, undo the reset,
  I reset the lab by mistake, recover lost work, get my lesson back, restore a deleted checkpoint, where did my lab go,
  empty the trash
lab.reset: reset, start over, start again, start from scratch, clean slate, erase the cluster, wipe everything,
  factory reset, delete everything, reset everything, reset the cluster, wipe the lab, back to the beginning,
  throw it all away and start over, delete it all and start again
lab.connect: use my real cluster, connect to production, attach to eks, look at my gke cluster, open an aks cluster,
  use my kubeconfig, connect to minikube, view a live cluster, remote cluster, my company's cluster,
  pick a kube context, point this at my own cluster, connect to kind, hook up a real cluster,
  connect to my work cluster, inspect my production cluster, connect to a real cluster, connect to an existing cluster
lab.copyNamespace: clone production into a lab, copy my real app, import a namespace, reproduce a production issue,
  make a sandbox from the real cluster, mirror a namespace, bring real workloads into the simulator,
  safe copy of production, replicate staging locally, pull a namespace down, experiment on a copy of my namespace,
  simulate my real namespace
lab.disconnect: leave the real cluster, back to the simulator, stop looking at production, close the connection,
  detach from the cluster, log out of the cluster, return to my lab, drop the remote cluster, end the remote session,
  go offline, exit the real cluster, sign out

time.toggle: pause, freeze time, stop the clock, resume, unpause, play, freeze everything, pause the simulation,
  continue running, hold on, stop everything moving, start the clock again, pause the cluster, halt the simulation,
  unfreeze, stop time, pause time, stop the simulation, freeze the cluster, resume the simulation, let it run,
  pause the clock, stop the world, take a break, stop for a moment, pause it all, continue the simulation
time.lately: what changed in the last five minutes, what happened recently, what changed recently, recent activity,
  what happened while I was away, history of changes, activity feed, what did the cluster do by itself,
  list of stories, earlier stories, what just happened, what changed in the last minutes, latest changes
time.timeline: rewind, go back in time, look at the past, history, what happened earlier, time travel, scrub back,
  replay the past, the cluster five minutes ago, what did it look like before, time slider, see earlier state,
  when did it break, go back to before it broke,
  rewind to when it worked, rewind the cluster, rewind time, turn back the clock, what happened a minute ago, look back,
  jump to an earlier moment, show the timeline, see what happened over time,
  go back ten minutes, take me back in time, view the cluster in the past, what was the state earlier, travel back,
  wind back, history of the cluster, scroll through time, before the outage, roll back time,
  roll the cluster back, back to the present, return to now, back to live
time.next: next change, step forward, advance one step, skip to the next thing, what happens next, go step by step,
  jump ahead to a change, single step, one change at a time, move on a bit, forward one, next step, one step at a time
time.previous: previous change, step back, one step backwards, back one change, the change before, rewind one step,
  reverse a step, prior state, just before this, last change, step backward in time, back a bit
time.event: one event, smallest step, single tick, advance one tick, next event, finest step, frame by frame,
  one message at a time, micro step, tick the clock, run a single event, tiny step
time.slower: slow down, slow motion, too fast, reduce the speed, slow the clock, I cannot follow, half speed,
  slow the animation, take it slowly, decrease simulation speed, slow time down, things move too quickly,
  make it slower, watch in slow motion, slow everything down, slow it down, slow the simulation down, go slower
time.faster: speed up, fast forward, too slow, skip the waiting, hurry up, increase the speed, speed up time,
  accelerate the clock, skip ahead, double speed, I do not want to wait, run the simulation quicker,
  jump ahead ten minutes, skip an hour, make time go faster, jump forward, fast forward time, skip forward in time,
  run faster, skip the wait, speed things up, make it go quicker, this is taking too long, advance the clock,
  speed up the simulation, let time pass, do not wait for the eviction, skip to the eviction, tired of waiting,
  skip the countdown, ten times the speed, 10x speed, maximum speed, skip five minutes, skip the timeout
time.stepHeld: step the controller, run one reconcile, step the debugger, one loop iteration, step over,
  advance the held controller, let it do one thing, single reconcile, next reconcile, step the paused scheduler,
  one pass of the loop, debugger step
time.release: release the holds, let the controllers run, unfreeze controllers, stop debugging,
  continue from the breakpoint, clear all holds, resume the held loops, let go, unblock the scheduler, remove delays,
  end the debugger, free the controllers
time.breakpoints: set a breakpoint, pause when something changes, stop when a pod is created, debugger,
  break on a change, halt on an event, watchpoint, stop at a condition, list my breakpoints, catch a write,
  freeze when a pod is deleted, debug a controller
hold: freeze it, pause it, hold it, suspend it, stop it reconciling, step through it, block it for now, put it on hold,
  debug it, keep it from acting, do its job by hand, pause its loop
branch.before: undo, undo my last command, undo my mistake, take that back, go back to before my change,
  I broke it and want to go back, revert what I just did, oops, I messed up, what if I had not done that,
  return to when it worked, ctrl z, put it back as it was, I deleted something by accident, undo my last change,
  go back to before the mistake, revert my last command, roll back my last change, undo that,
  get back to a working state, reverse my last action, unbreak it, restore to before the error, cancel what I did,
  cancel my last change, undo what I did a moment ago, undo the damage, undo the delete, go back to how it was,
  I made a mistake, bring back what I deleted, go back to when everything was fine, I deleted the wrong pod,
  I ran the wrong command, I did the wrong thing, oops I deleted it, I deleted it by mistake, undelete it
traffic.stop: stop the load, stop sending requests, end the load test, turn off traffic, cancel the stress test,
  no more requests, kill the load generator, halt traffic, enough traffic, stop the fake users, quit hammering,
  pause the traffic

terminal.new: open a terminal, command line, where do I type commands, run kubectl, another terminal tab, console,
  give me a prompt, cli, type a command, open bash, second terminal, start a shell, I want to use kubectl,
  run a command, type kubectl commands, enter commands, get a command prompt
terminal.newShell: local shell, my own shell, host terminal, terminal on my laptop, use my real tools,
  run my local kubectl, zsh, powershell, shell outside the simulation, native terminal, run k9s,
  my computer's command line, kubectl in my own terminal
terminal.split: two terminals side by side, split pane, second pane, divide the terminal, tmux, watch and type at once,
  dual terminals, split screen console, terminal next to this one, add a pane, two shells at once, split the console
terminal.find: search the terminal, find text in the output, search the scrollback, look for a word in the console,
  ctrl f, grep the screen, search command output, find earlier output, locate text, search what was printed,
  highlight matches, find in console
terminal.links: select a name in the output, open an object from the output, move through the table with the keyboard,
  follow a link in the terminal, terminal links, hover without a mouse, explain a column of the output, pick a printed row,
  step through the printed names, links by keyboard, jump into the output, read the output's cards
terminal.explainLine: explain this command before I run it, what does this line do, explainshell, explain each word,
  is this command safe to run, what do the flags on my line mean, understand a pasted command, break down the line,
  take the line apart, what would this line change, does this command only read, check the line before enter
terminal.output: read the whole output, output is too long, output is cut off, more lines, see all of the output,
  output does not fit, start of the output, open the output in a pager, full output, long output, page through the output,
  output scrolled away
terminal.copyOutput: copy the last output, output to the clipboard, copy what was printed, copy the command's result,
  copy terminal output, copy the printed table, grab the output, copy the whole output, copy stdout, copy the error text,
  take the output with me, copy all lines of the output
terminal.previousCommand: jump to the previous prompt, scroll to the last command, earlier command in the terminal,
  previous prompt, command above, exit status of a command, exit code of the last command, dot beside a command,
  previous mark, up one command, menu of a command, scroll up by command
terminal.nextCommand: jump to the next prompt, scroll to the next command, later command in the terminal, next prompt,
  command below, next mark, down one command, scroll down by command, following prompt, next dot, newer prompt,
  skip this output
terminal.clear: clear the screen, wipe the terminal, cls, clean the console, empty the terminal, erase the output,
  reset the terminal, remove scrollback, blank the console, too much text, tidy the terminal, clear output
terminal.close: close this shell, kill the terminal, exit the shell, close the terminal tab, end this terminal,
  remove the console tab, quit the shell, terminal is stuck, shut the terminal, close the pane, stop this shell,
  close the console
terminal.toggle: hide the terminal, show the terminal, where is the terminal, bring back the console,
  collapse the terminal, terminal is in the way, minimize the terminal, toggle the console, my terminal disappeared,
  get the terminal out of the way, reveal the command line, hide the bottom panel
terminal.dock: move the terminal, terminal on the right, terminal at the bottom, put the console on the side,
  change the layout, vertical terminal, reposition the terminal, terminal next to the map, rearrange panels, dock right,
  dock bottom, horizontal terminal
terminal.automatic: reset the terminal's size, default terminal layout, terminal no longer grows, undo my drag,
  let the terminal fit its output, automatic terminal height, forget the terminal's position, reset the layout,
  terminal stays small, auto resize the console, original terminal size, grow with the output
terminal.maximise: bigger terminal, full screen terminal, enlarge the console, maximize the terminal, only the terminal,
  terminal is too small, expand the terminal, shrink the terminal back, more room to type, terminal fills the window,
  large console, restore the terminal's size
terminal.leave: focus the terminal, get out of the terminal, move the cursor to the terminal, escape the terminal,
  keyboard is trapped, jump to the prompt, switch focus, leave the console, back to typing, unfocus the terminal,
  keyboard focus, tab out of the terminal
terminal.explain: open the story of the last command, look inside the last command, details of the last command,
  what just happened, explain my last command, what did that command do, walk me through what happened,
  behind the scenes, show the story, replay my command step by step, what happened under the hood,
  what did kubectl apply do, storyboard, tell the story, how did my pod get created, play by play, explain that,
  what happens when I run a command, steps of my deploy, replay what just happened, replay the last command,
  what happened after my command, show it step by step, how did this come about, how was the pod created,
  walk me through the rollout, story of my deployment, why did that happen, watch what my command does,
  what did I just do, what happened, explain what kubernetes just did, what happens inside when I deploy,
  follow my command through the cluster, trace what my command did, animate what happened,
  see the steps behind a command, how does a deployment become pods, break down the last command, story mode,
  show the chapters, why did this pod appear, story
terminal.correct: fix my typo, did you mean, accept the suggestion, correct my command, use the hint, autocorrect,
  type the suggested command, I mistyped, fix the last command, apply the hint, take the correction,
  right spelling of the command

view.sidebar: hide the sidebar, show the sidebar, hide the left menu, more room, narrow the navigation,
  toggle the side panel, bring back the menu, collapse navigation, left bar, wider picture, icons only,
  sidebar is in the way
view.present: presentation mode, projector, demo mode, I am giving a talk, show this to an audience, classroom display,
  slideshow, lecture mode, screen sharing, hide the clutter, stop presenting, big text for a demo,
  teach in front of a class, give a demo, demo for my team
view.dark: dark mode, night mode, too bright, black background, switch to dark, darker colors, easier on the eyes,
  lights off, dim the screen, my eyes hurt, go dark, dark colours, black theme, change to dark, use a dark theme,
  make it darker
view.light: light mode, day mode, too dark, white background, switch to light, brighter colors, lights on,
  turn off dark mode, bright theme, pale theme, go light, light colours, white theme, change to light,
  use a light theme, make it brighter
view.zoomIn: bigger text, larger font, text is too small, magnify, I cannot read this, make everything bigger,
  increase font size, enlarge the interface, tiny letters, closer, scale up the ui, bigger letters, bigger map,
  zoom into the map
view.zoomOut: smaller text, smaller font, text is too big, fit more on the screen, make everything smaller,
  decrease font size, shrink the interface, huge letters, further away, scale down the ui, denser, smaller letters
view.actualSize: reset zoom, normal size, default zoom, 100 percent, undo the zoom, original text size,
  standard font size, restore the zoom, back to normal size, no zoom, regular size, zoom is wrong
view.fullScreen: fullscreen, fill the screen, maximize the window, exit fullscreen, whole screen, hide the title bar,
  kiosk, windowed mode, use the entire display, biggest window, f11, leave fullscreen
view.reload: refresh, refresh the page, the window is frozen, redraw, ui is stuck, reload the ui, f5, display glitch,
  screen is blank, refresh the view, interface hangs, restart the window
view.devTools: devtools, inspect element, javascript console, browser console, chrome inspector, debug the ui, f12,
  dom inspector, electron tools, renderer errors, web inspector, profile the window

branch.goBack: undo, undo my last command, undo my mistake, take that back, go back to before my change,
  I broke it and want to go back, revert what I just did, oops, I messed up, retry this step, return to when it worked,
  ctrl z, put it back as it was, I deleted something by accident, undo my last change, go back to before the mistake,
  revert my last command, roll back my last change, undo that, get back to a working state, reverse my last action,
  unbreak it, restore to before the error, cancel what I did, cancel my last change, undo what I did a moment ago,
  undo the damage, undo the delete, go back to how it was, I made a mistake, bring back what I deleted,
  go back to when everything was fine, I deleted the wrong pod, I ran the wrong command, I did the wrong thing,
  go back to before it broke, oops I deleted it, I deleted it by mistake, undelete it
branch.here: fork the cluster, try something without risk, what if experiment, make a copy to experiment on,
  alternate timeline, parallel universe, try a different approach, experiment safely, create a branch,
  test a change without affecting my lab, scratch copy, explore an alternative, try two options and compare,
  try it without breaking anything, try an idea safely, experiment on a copy, sandbox my change, test a risky change,
  branch off, compare before and after a change
branch.cancel: stop the replay, abort branching, cancel the fork, replay takes too long, stop creating the branch,
  never mind the branch, abort the replay, interrupt replaying, give up the replay, halt the replay, stop going back,
  quit replaying
branch.showOriginal: back to the original, show the main timeline, leave the branch, my real lab, return to main,
  view the unbranched cluster, original cluster, exit the experiment, the other timeline, look at the original,
  switch back, trunk
branch.showBranch: back to the branch, show my experiment, view the fork, open the branch, go to the copy,
  the alternate cluster, enter the branch, look at the branch, return to the experiment, see the fork, other version,
  checkout the branch
branch.keep: save the branch, keep my experiment, make the branch a lab, promote the fork, merge the branch,
  keep this version, adopt the branch, make the experiment permanent, save the fork, commit the branch,
  I like this outcome, preserve the branch
branch.discard: delete the branch, throw away the experiment, drop the fork, abandon the branch, close the branch,
  get rid of the copy, scrap the experiment, remove the fork, forget the branch, end the experiment, trash the branch,
  done with the branch
branch.kubeconfig: kubectl against the branch, branch credentials, connect my tools to the branch,
  address of the branch, branch context, api endpoint of the fork, access the branch from outside,
  kubeconfig of the experiment, branch port, use k9s on the branch, branch url, export the fork's config

quiz.open: quiz, quiz me, test my knowledge, ask me questions, multiple choice, self assessment,
  kcna practice questions, do I understand this, check my understanding, trivia, how much do I know, give me a test,
  theory questions, review questions, test myself, see what I remember, test what I learned, take a quiz,
  check what I know, question me, quick quiz, test my understanding, quiz me on a topic, test me on what I know,
  check if I got it, ask me something, examine me, knowledge check, pop quiz, check what I have learned,
  have I learned it
cards.show: flashcards, practise kubectl commands, memorize commands, kubectl drills, get faster at kubectl,
  command practice, cheat sheet, typing practice, learn kubectl by heart, anki, muscle memory, list of cards,
  learn the commands, study the cards, practise with flashcards, drill kubectl commands, practise commands,
  kubectl cheatsheet, common kubectl commands, practise typing commands
cards.timed: five minute round, quick practice, speed round, timed flashcards, beat the clock, short drill,
  race against time, kubectl sprint, I have five minutes, rapid fire commands, start a round of cards, quick warm up
cards.due: review due cards, spaced repetition, daily review, today's cards, what should I revise, cards I forgot,
  repeat old cards, overdue flashcards, daily practice, refresh my memory, scheduled reviews, cards waiting for me
cards.end: stop the cards, quit the round, finish practising, leave flashcards, exit the drill, enough cards,
  close the cards, abort the round, done with cards, end practice, cancel the round, get out of the cards

help.keys: hotkeys, shortcuts, key bindings, which keys can I press, keyboard help, keyboard navigation, list of keys,
  use it without a mouse, keymap, quick keys, accelerators, key combinations
help.fields: which fields are available, kubectl explain, yaml schema, api reference, what does this field mean,
  look up a field, spec documentation, valid yaml keys, what can go in a pod spec, manifest syntax, field types,
  allowed values, yaml reference
help.selfTest: is orrery working, check my installation, verify the install, test the app itself, sanity check,
  installation problems, smoke test, does it run on my computer, check compatibility, selftest,
  validate the setup of orrery, system check
help.diagnostics: report a bug, info for a bug report, system information, support details, debug info,
  copy version details, send feedback, file an issue, contact support, environment details, orrery has a bug,
  details for the developers
help.log: orrery's own log, application log file, crash log of orrery, where is the log file, orrery crashed,
  internal errors, log of the program, open the logfile, log for support, main process log, startup log, error file
help.about: which version is this, orrery version, who made this, licence, credits, app info, release number,
  build number, what is orrery, copyright, about this program, am I up to date

# A wish may add the event that a countdown leads to.
skip: skip, skip to it, do not wait for it, skip the wait, jump to it, fast forward to it, skip the countdown,
  skip ahead, make it happen sooner, tired of waiting, get it over with, skip the timer, speed it up, hurry it
placeholders: placeholder, use placeholders, placeholders for everything, stub missing images, fake my images,
  mock the images, dummy images, stand-in images, images not in the catalogue, unknown images, missing images,
  replace missing images
hint: hint, I am stuck, give me a clue, next hint, show a hint, stuck and need a hint, help with this step,
  what do I do now, a tip, nudge me, stuck on this task, show the solution, what is the answer, I give up,
  help with this lesson, what should I type, I do not understand the task, I do not get this step
