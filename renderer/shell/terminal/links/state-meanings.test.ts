import { expect, test } from 'vitest'
import { stateMeaning } from './state-meanings.ts'

const printed = {
  Pod: `Pending SchedulingGated ContainerCreating PodInitializing Running NotReady Completed Succeeded Failed Error
    OOMKilled StartError ContainerStatusUnknown ErrImagePull ImagePullBackOff ErrImageNeverPull InvalidImageName
    CrashLoopBackOff CreateContainerConfigError CreateContainerError RunContainerError PostStartHookError Terminating
    Terminated Waiting Evicted DeadlineExceeded Unknown NodeLost NodeAffinity OutOfcpu UnexpectedAdmissionError
    Init:0/2 Init:Error Init:CrashLoopBackOff Init:ExitCode:3 Init:Signal:9 ExitCode:1 Signal:15`,
  Node: 'Ready NotReady Unknown SchedulingDisabled',
  PersistentVolumeClaim: 'Pending Bound Lost Terminating',
  PersistentVolume: 'Pending Available Bound Released Failed Terminating',
  Job: 'Running Suspended SuccessCriteriaMet Complete FailureTarget Failed Terminating',
  Namespace: 'Active Terminating',
}

test.each(Object.entries(printed))('every state of a %s has a meaning', (kind, words) => {
  expect(words.split(/\s+/).filter((word) => !/^[A-Z].+\.$/.test(stateMeaning(kind, word) ?? ''))).toEqual([])
})

test('a meaning follows the kind, the init containers and readiness', () => {
  expect(stateMeaning('PersistentVolumeClaim', 'Pending')).toContain('no volume')
  expect(stateMeaning('Pod', 'Init:ImagePullBackOff')).toContain('to pull the image of an init container.')
  expect(stateMeaning('Pod', 'Init:Error')).toMatch(/^An init container exited/)
  expect(stateMeaning('Pod', 'Running', 'pending')).toContain('Not all of them are ready')
  expect(stateMeaning('Pod', 'Running', 'running')).not.toContain('ready')
})

test('a word that a custom resource makes up has none', () => {
  expect([
    stateMeaning('Widget', 'Ready'),
    stateMeaning('constructor', 'name'),
    stateMeaning('Pod', 'toString'),
  ]).toEqual([undefined, undefined, undefined])
})
