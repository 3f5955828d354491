@echo off
setlocal
set ELECTRON_RUN_AS_NODE=1
"%ORRERY_NODE%" "%ORRERY_PRODUCT%\out\main\orrery.cjs" ssh-dispatch %*
rem 256: not a node of the lab. Started from here, ssh.exe gets the console that Orrery.exe lacks.
if %errorlevel% neq 256 exit /b %errorlevel%
set ELECTRON_RUN_AS_NODE=
for %%f in (ssh.exe) do set "SYSTEM_SSH=%%~$PATH:f"
"%SYSTEM_SSH%" %*
