/** Every directive of a service in systemd 252. Those without effect tune resources that no simulated process runs out of. */
const directives = {
  Unit: {
    simulated: `Description Documentation Requires Wants PartOf Before After StartLimitIntervalSec
      StartLimitInterval StartLimitBurst ConditionPathExists`,
    noEffect: `SourcePath RequiresMountsFor DefaultDependencies`,
    notSimulated: `Requisite BindsTo BindTo Upholds Conflicts OnSuccess OnFailure PropagatesReloadTo
      PropagateReloadTo ReloadPropagatedFrom PropagateReloadFrom PropagatesStopTo StopPropagatedFrom
      JoinsNamespaceOf RequiresOverridable RequisiteOverridable StopWhenUnneeded RefuseManualStart
      RefuseManualStop AllowIsolate OnSuccessJobMode OnFailureJobMode OnFailureIsolate IgnoreOnIsolate
      JobTimeoutSec JobRunningTimeoutSec JobTimeoutAction JobTimeoutRebootArgument StartLimitAction
      FailureAction SuccessAction FailureActionExitStatus SuccessActionExitStatus RebootArgument
      ConditionPathExistsGlob ConditionPathIsDirectory ConditionPathIsSymbolicLink
      ConditionPathIsMountPoint ConditionPathIsReadWrite ConditionPathIsEncrypted
      ConditionDirectoryNotEmpty ConditionFileNotEmpty ConditionFileIsExecutable ConditionNeedsUpdate
      ConditionFirstBoot ConditionArchitecture ConditionFirmware ConditionVirtualization ConditionHost
      ConditionKernelCommandLine ConditionKernelVersion ConditionCredential ConditionSecurity
      ConditionCapability ConditionACPower ConditionMemory ConditionCPUFeature ConditionCPUs
      ConditionEnvironment ConditionUser ConditionGroup ConditionControlGroupController
      ConditionOSRelease ConditionMemoryPressure ConditionCPUPressure ConditionIOPressure
      AssertPathExists AssertPathExistsGlob AssertPathIsDirectory AssertPathIsSymbolicLink
      AssertPathIsMountPoint AssertPathIsReadWrite AssertPathIsEncrypted AssertDirectoryNotEmpty
      AssertFileNotEmpty AssertFileIsExecutable AssertNeedsUpdate AssertFirstBoot AssertArchitecture
      AssertVirtualization AssertHost AssertKernelCommandLine AssertKernelVersion AssertCredential
      AssertSecurity AssertCapability AssertACPower AssertMemory AssertCPUFeature AssertCPUs
      AssertEnvironment AssertUser AssertGroup AssertControlGroupController AssertOSRelease
      AssertMemoryPressure AssertCPUPressure AssertIOPressure CollectMode`,
  },
  Service: {
    simulated: `Type ExecStartPre ExecStart ExecStartPost ExecReload ExecStop ExecStopPost Restart RestartSec
      TimeoutSec TimeoutStartSec TimeoutStopSec StartLimitInterval StartLimitBurst RemainAfterExit
      SuccessExitStatus RestartPreventExitStatus NotifyAccess WorkingDirectory User Group Environment
      EnvironmentFile StandardOutput StandardError SyslogIdentifier KillMode KillSignal StateDirectory
      LogsDirectory`,
    noEffect: `Nice OOMScoreAdjust IOSchedulingClass IOSchedulingPriority SyslogFacility LimitCORE LimitNOFILE
      LimitNPROC LimitMEMLOCK Slice CPUAccounting MemoryAccounting IOAccounting BlockIOAccounting
      TasksAccounting TasksMax Delegate IPAccounting`,
    notSimulated: `PIDFile ExecCondition TimeoutAbortSec TimeoutStartFailureMode TimeoutStopFailureMode RuntimeMaxSec
      RuntimeRandomizedExtraSec WatchdogSec StartLimitAction FailureAction RebootArgument ExitType
      PermissionsStartOnly RootDirectoryStartOnly GuessMainPID RestartForceExitStatus NonBlocking
      BusName FileDescriptorStoreMax Sockets USBFunctionDescriptors USBFunctionStrings OOMPolicy
      RootDirectory RootImage RootImageOptions RootHash RootHashSignature RootVerity
      ExtensionDirectories ExtensionImages MountImages SupplementaryGroups CoredumpFilter
      CPUSchedulingPolicy CPUSchedulingPriority CPUSchedulingResetOnFork CPUAffinity NUMAPolicy NUMAMask
      UMask PassEnvironment UnsetEnvironment DynamicUser RemoveIPC StandardInput StandardInputText
      StandardInputData TTYPath TTYReset TTYVHangup TTYVTDisallocate TTYRows TTYColumns SyslogLevel
      SyslogLevelPrefix LogLevelMax LogRateLimitIntervalSec LogRateLimitBurst LogExtraFields SecureBits
      CapabilityBoundingSet AmbientCapabilities TimerSlackNSec NoNewPrivileges KeyringMode ProtectProc
      ProcSubset SystemCallFilter SystemCallArchitectures SystemCallErrorNumber SystemCallLog
      MemoryDenyWriteExecute RestrictNamespaces RestrictRealtime RestrictSUIDSGID
      RestrictAddressFamilies LockPersonality RestrictFileSystems LimitCPU LimitFSIZE LimitDATA
      LimitSTACK LimitRSS LimitAS LimitLOCKS LimitSIGPENDING LimitMSGQUEUE LimitNICE LimitRTPRIO
      LimitRTTIME ReadWriteDirectories ReadOnlyDirectories InaccessibleDirectories ReadWritePaths
      ReadOnlyPaths InaccessiblePaths ExecPaths NoExecPaths ExecSearchPath BindPaths BindReadOnlyPaths
      TemporaryFileSystem PrivateTmp PrivateDevices ProtectKernelTunables ProtectKernelModules
      ProtectKernelLogs ProtectClock ProtectControlGroups NetworkNamespacePath IPCNamespacePath
      LogNamespace PrivateNetwork PrivateUsers PrivateMounts PrivateIPC ProtectSystem ProtectHome
      MountFlags MountAPIVFS Personality RuntimeDirectoryPreserve RuntimeDirectoryMode RuntimeDirectory
      StateDirectoryMode CacheDirectoryMode CacheDirectory LogsDirectoryMode ConfigurationDirectoryMode
      ConfigurationDirectory SetCredential SetCredentialEncrypted LoadCredential LoadCredentialEncrypted
      TimeoutCleanSec PAMName IgnoreSIGPIPE UtmpIdentifier UtmpMode SELinuxContext AppArmorProfile
      SmackProcessLabel ProtectHostname AllowedCPUs StartupAllowedCPUs AllowedMemoryNodes
      StartupAllowedMemoryNodes CPUWeight StartupCPUWeight CPUShares StartupCPUShares CPUQuota
      CPUQuotaPeriodSec MemoryMin DefaultMemoryMin DefaultMemoryLow MemoryLow MemoryHigh MemoryMax
      MemorySwapMax MemoryLimit DeviceAllow DevicePolicy IOWeight StartupIOWeight IODeviceWeight
      IOReadBandwidthMax IOWriteBandwidthMax IOReadIOPSMax IOWriteIOPSMax IODeviceLatencyTargetSec
      BlockIOWeight StartupBlockIOWeight BlockIODeviceWeight BlockIOReadBandwidth BlockIOWriteBandwidth
      DisableControllers IPAddressAllow IPAddressDeny IPIngressFilterPath IPEgressFilterPath
      ManagedOOMSwap ManagedOOMMemoryPressure ManagedOOMMemoryPressureLimit ManagedOOMPreference
      BPFProgram SocketBindAllow SocketBindDeny RestrictNetworkInterfaces SendSIGKILL SendSIGHUP
      RestartKillSignal FinalKillSignal WatchdogSignal`,
  },
  Install: {
    simulated: `WantedBy RequiredBy`,
    noEffect: ``,
    notSimulated: `Alias Also DefaultInstance`,
  },
}

export type Section = keyof typeof directives
type Support = keyof (typeof directives)[Section]

export const isSection = (name: string): name is Section => Object.hasOwn(directives, name)

const supports = new Map(
  Object.entries(directives).flatMap(([section, lists]) =>
    Object.entries(lists).flatMap(([support, names]) =>
      (names.match(/\w+/g) ?? []).map((name) => [`${section}.${name}`, support as Support] as const),
    ),
  ),
)

/** Undefined for a directive that systemd does not know either. */
export const supportOf = (section: Section, name: string): Support | undefined => supports.get(`${section}.${name}`)
