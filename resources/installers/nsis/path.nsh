; Keeps the folder of orrery.cmd on the PATH while the app is installed. electron-builder calls the last two macros.
!include LogicLib.nsh
!include WinMessages.nsh
!include WordFunc.nsh

; Removes the folder from the PATH in a registry key, and appends SUFFIX. Uses $0 to $2.
!macro rewritePathIn ROOT KEY SUFFIX
  ClearErrors
  ReadRegStr $0 ${ROOT} "${KEY}" Path
  StrCpy $1 ""
  ${If} ${Errors}
    ; A value that is too long for NSIS reads like a missing one, so look for its name.
    StrCpy $2 0
    ${Do}
      EnumRegValue $1 ${ROOT} "${KEY}" $2
      IntOp $2 $2 + 1
      ${If} $1 == "Path"
        ${Break}
      ${EndIf}
    ${LoopUntil} $1 == ""
  ${EndIf}
  StrLen $2 ";$0;${SUFFIX};"
  IntOp $2 $2 + 1
  ${If} $1 == ""
  ${AndIf} $2 < ${NSIS_MAX_STRLEN}
    ${WordReplace} ";$0;" ";$INSTDIR\bin;" ";" "+" $0
    StrCpy $0 $0 -1
    ${If} $0 == ";"
      StrCpy $0 ""
    ${EndIf}
    StrCpy $0 "$0${SUFFIX}" "" 1
    WriteRegExpandStr ${ROOT} "${KEY}" Path $0
    SendMessage ${HWND_BROADCAST} ${WM_SETTINGCHANGE} 0 "STR:Environment" /TIMEOUT=5000
  ${EndIf}
  ClearErrors
!macroend

!macro rewritePath SUFFIX
  Push $0
  Push $1
  Push $2
  ${If} $installMode == "all"
    !insertmacro rewritePathIn HKLM "SYSTEM\CurrentControlSet\Control\Session Manager\Environment" "${SUFFIX}"
  ${Else}
    !insertmacro rewritePathIn HKCU "Environment" "${SUFFIX}"
  ${EndIf}
  Pop $2
  Pop $1
  Pop $0
!macroend

!macro customInstall
  !insertmacro rewritePath ";$INSTDIR\bin"
!macroend

!macro customUnInstall
  !insertmacro rewritePath ""
!macroend
