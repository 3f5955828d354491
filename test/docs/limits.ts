import * as yaml from '../../main/api/machinery/codec/yaml-size.ts'
import * as helmArchive from '../../main/cli/helm/chart/archive.ts'
import * as helmChart from '../../main/cli/helm/chart/load.ts'
import * as kustomize from '../../main/cli/kubectl/kustomize/build.ts'
import * as kubectl from '../../main/cli/kubectl/resources/files.ts'
import * as manifestFiles from '../../main/cli/manifests/files.node.ts'
import * as manifestPaths from '../../main/cli/manifests/read-paths.node.ts'
import * as sentLog from '../../main/cluster/live-traffic/sent-log.ts'
import * as workspace from '../../main/cluster/console/workspace-folder.node.ts'
import * as audit from '../../main/control-plane/apiserver/audit/audit-flags.ts'
import * as objects from '../../main/control-plane/apiserver/storage/object-limit.ts'
import * as recorder from '../../main/experiments/replay/recorder.node.ts'
import * as diagnosis from '../../main/explain/diagnosis/findings.ts'
import * as usage from '../../main/explain/objects/usage-log.ts'
import * as calls from '../../main/explain/observer/evidence/call-tally.ts'
import * as secrets from '../../main/explain/observer/feeds/known-secrets.ts'
import * as causes from '../../main/explain/observer/history/causes.ts'
import * as changes from '../../main/explain/observer/history/changes.ts'
import * as commandLog from '../../main/explain/observer/history/command-log.ts'
import * as records from '../../main/explain/observer/history/record-store.ts'
import * as stories from '../../main/explain/observer/history/stories.ts'
import * as sampler from '../../main/explain/observer/metrics/sampler.node.ts'
import * as timeline from '../../main/explain/observer/timeline/timeline.ts'
import * as outcome from '../../main/explain/story/outcome/findings.ts'
import * as work from '../../main/explain/story/work/work.ts'
import * as chart from '../../main/explain/usage/usage-chart.ts'
import * as host from '../../main/kernel/host.node.ts'
import * as journal from '../../main/kernel/journal.ts'
import * as tallies from '../../main/kernel/tally-history.ts'
import * as wasm from '../../main/kernel/wasm-memory.ts'
import * as downloads from '../../main/lab/downloads/limits.ts'
import * as attempts from '../../main/lab/lessons/attempts/saved-attempts.ts'
import * as progressFile from '../../main/lab/lessons/backup/format.ts'
import * as lessonIndex from '../../main/lab/lessons/format/index-file.ts'
import * as lessonFolder from '../../main/lab/lessons/format/lesson-folder.ts'
import * as lessonPictures from '../../main/lab/lessons/format/pictures.ts'
import * as heap from '../../main/lab/lifecycle/heap-budget.ts'
import * as forwards from '../../main/lab/port-forwards.ts'
import * as output from '../../main/lab/terminals/output.ts'
import * as terminals from '../../main/lab/terminals/terminals.ts'
import * as dockerfile from '../../main/node-commands/docker/build/dockerfile.ts'
import * as builds from '../../main/node-commands/docker/images/limits.ts'
import * as git from '../../main/node-commands/git/pack-limits.node.ts'
import * as launcher from '../../main/node/runtime/container-launcher.ts'
import * as containerLog from '../../main/node/runtime/container-log.ts'
import * as earlierLogs from '../../main/node/runtime/earlier-logs.ts'
import * as edits from '../../main/node/runtime/files/edit-log.ts'
import * as keptWrites from '../../main/node/runtime/files/kept-writes.ts'
import * as pulls from '../../main/node/runtime/images/remote/image-downloader.ts'
import * as rotation from '../../main/node/runtime/log-rotation.ts'
import * as fileBudget from '../../main/node/runtime/processes/budget/file-budget.ts'
import * as refusals from '../../main/node/runtime/refusals/refusal-log.ts'
import * as mongod from '../../main/programs/databases/mongo/mongod.ts'
import * as mysql from '../../main/programs/databases/mysql/connection.ts'
import * as mysqld from '../../main/programs/databases/mysql/mysqld.ts'
import * as postgresEngine from '../../main/programs/databases/postgres/engine.ts'
import * as postgres from '../../main/programs/databases/postgres/postgres.ts'
import * as vim from '../../main/programs/editors/vim/buffer.ts'
import * as node from '../../main/programs/languages/javascript/engine.ts'
import * as jq from '../../main/programs/languages/jq/jq.ts'
import * as yq from '../../main/programs/languages/yq/yq.ts'
import * as regexp from '../../main/programs/lib/regexp/metered-regexp.ts'
import * as nodeModules from '../../main/programs/packages/npm/node-modules.ts'
import * as npm from '../../main/programs/packages/npm/resolve.ts'
import * as registry from '../../main/programs/servers/registry/storage.ts'
import * as archive from '../../preload/contract/checkpoints.ts'
import * as trash from '../../preload/contract/trash.ts'
import * as opened from '../../preload/contract/files.ts'
import * as rehearsal from '../../preload/contract/rehearsal.ts'
import * as replay from '../../preload/contract/replay-file.ts'
import * as study from '../../preload/contract/study.ts'
import * as filesTab from '../../preload/contract/topics/container-files.ts'
import * as traffic from '../../preload/contract/traffic.ts'
import * as editor from '../../renderer/objects/editor/manifest.ts'
import * as editable from '../../main/api/machinery/codec/editable-text.ts'
import * as codeCommand from '../../main/node-commands/editor/code.ts'
import * as manifestCheck from '../../main/explain/hints/manifest/mistake.ts'
import * as hintManifests from '../../main/explain/hints/manifest/manifests.ts'
import * as logTab from '../../renderer/objects/inspector/logs/log-buffer.ts'
import * as watchLog from '../../renderer/shared/api/watch-log.ts'
import { standardSpec, workersMax } from '../../main/cluster/spec/spec.ts'
import { caps } from '../../main/node/runtime/processes/budget/limits.ts'
import { count, percent, size, table, time } from './markdown.ts'
import { unexported } from './unexported-limits.ts'

const mebibyte = 2 ** 20
/** An estimate for a typical manifest. */
const tokensInALine = 4
/** QuickJS calls its interrupt handler after this many steps. */
const stepsInATick = 10_000

const sum = (parts: Readonly<Record<string, number>>): number => Object.values(parts).reduce((a, b) => a + b)

/** Finds each pod CIDR by making labs that are just too large for the one before. Every node takes a /24. */
function growthTable(): string {
  const rows: string[][] = []
  for (let room = 0; room <= workersMax;) {
    const prefix = Number(standardSpec('lab', 1, room).podCidr.split('/')[1])
    const before = room
    room = 2 ** (24 - prefix)
    rows.push(
      room > workersMax
        ? [`Over ${count(before)}`, `/${prefix}`, `${count(workersMax)} workers`]
        : [`Up to ${count(room)}`, `/${prefix}`, `${count(room)} nodes`],
    )
  }
  return table(['Nodes at creation', 'Pod CIDR', 'Can grow to'], rows)
}

export const page = (): string => `
# Limits

A whole cluster runs inside one program on your computer, so Orrery limits sizes and how much history it keeps. These are
the limits that you are most likely to meet.

## Labs

A lab's first number of nodes sets its pod address range, and so how far it can grow:

${growthTable()}

An [exported lab](saved-data.md#export-and-import) may hold ${size(archive.archiveLimits.bytes)} in ${count(archive.archiveLimits.entries)} files and folders, once unpacked. A progress file may have ${size(progressFile.bytesMax)}.

[Recently deleted](saved-data.md#recently-deleted) keeps an entry for ${trash.trashLimits.days} days. It holds ${size(trash.trashLimits.bytes)}, and at most ${trash.trashLimits.diskShare * 100}% of the disk. When it is full,
Orrery removes the oldest entries, and names them. Its largest entry does not count, and the newest is always kept.

### Memory in the desktop app

In the desktop app, all open labs, branches and exam clusters share ${size(heap.desktopBudget.totalMiB * mebibyte)} of memory. A cluster that would not fit is
refused. If the open ones outgrow the limit, the newest stops first, and your stored lab last.

The app also runs only about ${count(wasm.desktopMemoriesMax)} WebAssembly programs at once. Each \`node\`, \`mongosh\` or jq process counts as one, and so
do a cluster's MySQL servers together. A PostgreSQL server counts until ${time(postgresEngine.idleMs)} after its last connection. Past the
limit, a new program exits with a [note](differences.md#not-simulated-notes), and PostgreSQL connections and branches are
refused.

\`orrery serve\` has neither limit.

## Object limits

Past a limit, creating another object fails with \`Forbidden\`. The namespace \`kube-system\` may exceed each limit by ${count(objects.systemReserve)}
objects.

| Resource | Limit |
| --- | --- |
| Pods | ${count(objects.podLimit.base)} plus ${count(objects.podLimit.perNode)} per node, at most ${count(objects.podLimit.max)} |
| Events | ${count(objects.eventLimit)} |
| Each other resource | ${count(objects.defaultLimit)} |

## Input limits

Commands on a node refuse larger input than this:

| Input | Limit |
| --- | --- |
| One YAML document or Helm values file | ${size(yaml.lengthMax)} and ${count(yaml.tokensMax)} tokens (about ${count(yaml.tokensMax / tokensInALine)} lines) |
| A file for \`kubectl -f\` | ${size(kubectl.fileBytesMax)} |
| A kustomization | ${count(kustomize.objectsMax)} objects |

If a \`List\` is too large, split it into several YAML documents, or write it as JSON. In a
["This computer" tab](terminal.md#this-computer), kubectl reads manifests of any size.

Orrery refuses an object that contains an integer of 2^53 or more, except as a bound in a schema.

### Opened files

You can [open](objects.md#open-a-file) or paste ${count(opened.fileLimits.objects)} objects at once, from ${size(opened.fileLimits.manifestBytes)} of manifests or of a packed chart. A zip
archive may hold ${size(opened.fileLimits.uploadBytes)} in ${count(opened.fileLimits.files)} files.

A chart's review is rendered without the cluster, so random values, \`lookup\` results and checks for custom kinds can differ
from what Helm installs.

## Log limits

A container's log is rotated at ${size(containerLog.generationBytesMax)} or ${count(containerLog.generationLinesMax)} lines, and one earlier file is kept. After the lab restarts, its last
${size(earlierLogs.containerBytesMax)} remain, within ${size(earlierLogs.nodeBytesMax)} for each node.

A simulated component's journal keeps at least ${count(journal.linesKept)} lines. The audit log and the logs under \`/var/log\` are rotated at
${size(Math.max(rotation.logBytesMax, audit.bytesLimit))} at the latest.

## Program limits

Programs in containers obey their pods' resource limits, as on a real node. Files in a memory-backed \`emptyDir\` or the
${size(launcher.shmBytes)} \`/dev/shm\` count as memory. The caps below also apply to all containers and node shells.

### CPU

Busy containers run much more slowly than real ones. After about ${time(caps.burstMs)}, they all share ${percent(caps.hostShare)} of one core of your
computer, at clock speed 1. \`kubectl top\` and autoscalers still see each use a full core, or its CPU limit.

If one operation, such as a huge multiplication, would take over ${time(caps.operationMs)}, the program exits with code 2. Python
raises \`OverflowError\` instead.

### Memory, files and processes

| Resource | Cap | Past the cap |
| --- | --- | --- |
| Memory of all programs | ${size(caps.heapBytes)} per lab | The largest is OOM-killed |
| One line or variable in the shell and text tools | ${size(caps.textLength)} | OOM kill |
| Input that a tool reads whole | ${size(caps.inputBytes)}, or ${size(caps.textLength)} of text | OOM kill |
| Files written, including to volumes | ${size(caps.containerFileBytes)} per container or node, ${size(caps.labFileBytes)} per lab | \`ENOSPC\` |
| Processes, or Python threads | ${count(caps.containerProcesses)} per container or login | No more start |

To put a pod or node under memory or disk pressure, use \`stress --vm\`, \`fallocate\` or \`dd if=/dev/zero bs=1M\`. They take no
real memory, so the caps do not apply.

### Embedded engines

| Program | Cap | Past the cap |
| --- | --- | --- |
| \`node\`, \`mongosh\` | ${size(node.memoryBytesMax)} of heap | OOM kill |
| | About ${count((node.ticksMax * stepsInATick) / 1e6)} million loop rounds and calls, ${count(node.ticksMax / node.callTicks)} system calls or ${time(node.turnHostMs)} of your computer's CPU time without returning to the event loop | \`node\` logs a message and hangs; \`mongosh\` reports an error |
| | ${time(node.turnHostMs * host.busyFactor)} of real time in one such stretch, however busy your computer is | The same |
| MySQL, MariaDB | About ${time(caps.operationMs)} per statement, ${size(caps.textLength)} per value, ${size(mysql.heapBytesMax)} for all servers | SQL error |
| PostgreSQL | ${count(unexported.postgresMiB)} MiB of memory, ${count(unexported.postgresTemporaryMiB)} MiB of temporary files; no \`COPY … PROGRAM\` | SQL error |
| | ${time(postgresEngine.limitMs)} or ${count(unexported.postgresGrowthMiB)} MiB written per statement | Connections close and the server recovers |
| jq | ${count(unexported.jqMiB)} MiB of memory, or ${time(jq.computeLimitMs)} without reading input or writing ${size(unexported.jqFlushBytes)} | Exit status ${count(jq.errorStatus)} |

An idle PostgreSQL uses ${size(postgres.idleBytes)}, MongoDB ${size(mongod.memoryBytes)} and MySQL ${size(mysqld.idleBytes)}. Under a lower memory limit the server is killed, although
the real one may fit. Redis and MongoDB hold all their data in memory.

### Regular expressions

In [routes](routing.md), RabbitMQ permissions and node tools, a regular expression with lookaround or
backreferences ends with an error after about ${count(regexp.nativeStepsMax)} steps.

## Stories

Until the lab stops, [stories](stories.md) keep ${count(stories.notableMax + stories.othersMax)} commands and about ${size(sum(records.poolBytes))} of records, enough for the lives of a few
hundred pods. The oldest go first.

If you type several commands on one line, the window follows the stories of the last ${count(unexported.lineStories)} that change something or make a
request to an application. The line's result leaves out what the earlier ones led to.

A story can be imprecise:

- A pod's failure belongs to a command only within ${time(causes.lingerMs)} after that command affected the pod.
- When two commands cause the same reconcile, only one of them gets that step.
- A pod's failed image pull can be another replica's.
- In a cluster of over ${count(outcome.searchedPodsMax)} pods, an outcome leaves out problems in objects that the command did not touch.

In a cluster of over ${count(diagnosis.wholePassPodsMax)} pods, and on a real cluster, a view of one object reads only the objects around it. The lines of the
Application picture always do so, also in a small lab. Such a view can name another cause than Problems, or show an error
as a warning.

## Dashboards

The dashboards start empty when the lab restarts. Charts cover the last ${time(sampler.periodMs * sampler.samplesMax)}, and are sampled only while a window
is open. Some details, such as a controller's queue, are shown only for the present.

The counts of **Now** are kept for ${time(tallies.retentionMs)}. For each kind of work, a component or node keeps up to ${count(tallies.seriesMax)} counts
with names, such as a pod's or a client's. Further work is still counted, but without its names.

With **all nodes** chosen, a tab of the kubelet, the runtime or kube-proxy lists the first ${count(unexported.tabNodes)} nodes, and says so. To see
another node, choose it by name.

A dashboard's arrows step through the first ${count(work.stepsMax)} items of a component's work. Its menu lists the first ${count(work.itemsMax)} items of each sort,
and counts the rest.

A dashboard counts only the containers in a node's usage, so it shows less than \`kubectl top node\`.

To offer **Undo…** for a broken component, each node remembers your last ${count(edits.editsMax)} edits to configuration files of up to ${size(edits.fileBytesMax)}
until the lab stops. It does not remember changes of mode or owner.

## Objects and problems

| What | Limit |
| --- | --- |
| A manifest in the editor | ${size(editable.editableBytesMax)} and ${count(editor.objectsMax)} objects |
| \`code\` | ${count(codeCommand.filesMax)} files at once, of up to ${size(editable.editableBytesMax)} each |
| The editor's check | ${size(hintManifests.manifestBytesMax)} and ${count(manifestCheck.mistakesMax)} mistakes. A document whose aliases expand it many times over is not checked. |
| The Logs tab | ${count(logTab.linesMax)} lines, from the last ${count(unexported.logTail)} of up to ${count(unexported.logStreams)} containers. Its search reads their whole logs. |
| Port forwards | ${count(forwards.forwardsMax)} |
| The picture of [Devices](objects.md#devices) | ${count(unexported.lanes)} nodes a page, ${count(unexported.deviceRequests)} requests for each node, and ${count(unexported.devicePods)} pods and ${count(unexported.devices)} devices in a row. A count opens the rest. |
| Refusals that are kept for each run of a container | The last ${count(refusals.entriesMax)}. Missing files give way first. None survives a restart of the lab. |
| A file's text in [Files](objects.md#files) | The first ${size(filesTab.fileLimits.bytes)} or ${count(filesTab.fileLimits.lines)} lines |
| A folder in Files | ${count(filesTab.fileLimits.entries)} entries a page, and a row for the ${count(filesTab.fileLimits.changedDirectories)} folders that changed last |
| What an ended run wrote outside its volumes | The first ${size(filesTab.fileLimits.bytes)} of each file, and nothing if those exceed ${size(keptWrites.keptBytesMax)}. It goes when the kubelet removes the container, or the lab restarts. |
| Changes that Problems and Find the change search | The last ${count(changes.changesMax)} |
| Earlier values that are still masked | The last ${size(secrets.earlierLengthMax)} of Secrets, and ${count(secrets.credentialsMax)} other credentials of up to ${size(secrets.credentialLengthMax)} |
| Samples of usage | ${size(usage.usageRetention.bytes)} or ${time(usage.usageRetention.ageMs)}, and ${count(chart.marksMax)} marks in a chart |
| Earlier versions of a real cluster's objects | ${size(watchLog.retention.bytes)} or ${time(watchLog.retention.ageMs)}, until the window reloads or the namespace changes |

In the Application picture, a seen line stays for ${time(calls.silenceMinMs)} after its last call, or up to ${time(calls.silenceMaxMs)} for a slow caller. A
Job's line stays for ${time(calls.jobSilenceMs)}, and any line while a connection is open. None survives a restart of the lab. Queries on an
open database connection do not count as calls.

## The timeline and branches

The timeline covers ${time(timeline.timelineAgeMs)} of lab time, ${count(commandLog.marksMax)} marks and ${count(timeline.changesMax)} steps, within ${size(sum(timeline.historyBytes))}.

For branches, Orrery records your requests, keystrokes and downloads in the lab's folder, until the lab stops. The
recording ends at ${size(recorder.defaultBytesMax)}, or when your disk has less than ${size(recorder.reservedBytes)} free. You can then branch only from earlier moments.

Edits that you make to the workspace from your computer are recorded within a few seconds. Hard links, and files beyond
the workspace's limits, are left out with a warning.

A branch needs as much CPU and memory as the original lab. So does the [trailing replay](time.md#branches), which stops
when another cluster needs the memory. There is at most one, beside an experiment's one or two branches. A lab that uses over ${percent(heap.spareShare)} of your computer's memory has no trailing replay.

## Live traffic

One run sends up to ${count(traffic.trafficLimits.rateMax)} requests a second, and all runs together ${count(traffic.trafficLimits.totalRateMax)}. A lab keeps ${count(traffic.trafficLimits.runsMax)} runs, each with ${time(traffic.trafficLimits.secondsKept * 1_000)} of
results. For stories, a run keeps ${count(sentLog.stretchesMax)} stretches of consecutive requests with the same result.
[Load generators](servers.md#load-generators) in pods have their own limits.

## Terminals and the workspace

You can open ${count(terminals.sessionsMax)} terminals, with ${count(unexported.panes)} panes in a tab and ${count(unexported.scrollback)} lines of scrollback. A tab shows \`[Output skipped]\` if over
${size(output.backlogMax)} of output is waiting, or over ${size(output.backlogAfterInterruptMax)} when you press Ctrl-C.

The last ${count(unexported.commandDots)} commands have a dot. An opened output has up to ${count(unexported.outputRows)} rows, and says so if its start is gone.
A line of up to ${count(unexported.explainedLine)} characters and ${count(unexported.explainedWords)} words can be explained.

The workspace can hold up to ${size(workspace.workspaceLimits.totalBytes)}, in up to ${count(workspace.workspaceLimits.entries)} files and folders.
Folders can be nested ${count(workspace.workspaceLimits.depth)} levels deep. One file may have ${size(workspace.workspaceLimits.fileBytes)}.

## Tools and servers

| What | Limit |
| --- | --- |
| A file in vim | ${size(caps.textLength)} and ${count(vim.linesMax)} lines |
| A file for yq | ${size(yq.inputBytesMax)}, and for YAML ${count(yaml.tokensMax)} tokens |
| A Helm chart | ${size(helmArchive.chartBytesMax)} in ${count(helmChart.filesMax)} files, and ${size(helmArchive.fileBytesMax)} a file |

## Images

A downloaded image becomes a placeholder if it has:

- A layer that is compressed with zstd
- Over ${size(pulls.pullLimits.layerBytes)} in one layer, or ${size(pulls.pullLimits.imageBytes)} in all
- Over ${size(pulls.pullLimits.unpackedBytes)} or ${count(pulls.pullLimits.entries)} files unpacked, or ${size(pulls.pullLimits.labBytes)} with the lab's other images

An image that was built in a lab may have ${size(pulls.builtImageLimits.layerBytes)} in one layer, ${size(pulls.builtImageLimits.imageBytes)} in all, and ${size(pulls.builtImageLimits.unpackedBytes)} unpacked.

| When you build images | Limit |
| --- | --- |
| A Dockerfile | ${size(dockerfile.dockerfileBytesMax)} and ${count(dockerfile.instructionsMax)} instructions |
| The build context | ${size(builds.contextLimits.bytes)} and ${count(builds.contextLimits.entries)} files |
| What an image adds to its base | ${size(builds.imageLimits.bytes)} and ${count(builds.imageLimits.entries)} files |
| What one npm command installs | ${count(npm.packagesMax)} packages and ${size(nodeModules.sizeMax)}. Each file and folder counts ${size(fileBudget.inodeBytes)} more than its size. |
| An archive of images | ${size(builds.archiveBytesMax)} |
| A blob in the registry add-on | ${size(registry.blobBytesMax)} |

## Downloads

A response may have ${size(downloads.defaultLimits.bytes)} after decoding. It must begin within ${time(downloads.defaultLimits.responseMs)}, and end within ${time(downloads.defaultLimits.totalMs)}. A \`git clone\` may
have ${size(git.unpackedBytesMax)} in ${count(git.objectsMax)} files. A lab makes at most ${count(downloads.defaultLimits.perMinute)} requests a minute. Past that, npm waits for its turn, and other
programs fail.

## Rehearsals

A [rehearsal](rehearse.md) takes up to ${count(rehearsal.rehearsalLimits.workloadsMax)} workloads, ${count(rehearsal.rehearsalLimits.podsMax)} replicas and ${count(rehearsal.rehearsalLimits.objectsMax)} objects, from files of ${count(manifestFiles.fileMiBMax)} MiB each and ${count(manifestPaths.totalMiBMax)} MiB
together. If your manifests are larger, select a part with \`--workload NAME\`. A replay file may have ${size(replay.replayLimits.bytesMax)}.

## Lessons and exams

Up to ${count(study.savedLessonsMax)} unfinished lessons keep their clusters, in ${size(attempts.bytesMaxDefault)} together. A lesson may have ${count(lessonIndex.entriesMax)} steps, files of ${count(lessonFolder.fileMiBMax)} MiB each and ${count(lessonFolder.totalMiBMax)} MiB
in all, and pictures of ${size(lessonPictures.bytesMax)}.
`
