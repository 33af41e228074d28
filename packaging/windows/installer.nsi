; The installer for Windows: for one user, without administrator's rights. `cargo xtask bundle` compiles it and defines
; VERSION, NUMERIC_VERSION, FILES (the folder to install), ICON, OUT and optionally WEBVIEW2 (Microsoft's installer)
; and SIGN (a command that signs the file whose path is appended).
;
; /S installs silently, and /D=FOLDER, which must come last, chooses the folder. Exit code 2 means that nothing was changed.

Unicode true
; Where NSIS has it, a 64-bit installer, which a Wine without 32-bit libraries can run too.
!if /FileExists "${NSISDIR}\Stubs\lzma_solid-amd64-unicode"
  Target amd64-unicode
!endif
SetCompressor /SOLID lzma
ManifestDPIAware true
RequestExecutionLevel user

!ifdef SIGN
  !system `${SIGN} "${FILES}/sealroad.exe"` = 0
  !system `${SIGN} "${FILES}/sealroad-desktop.exe"` = 0
  !uninstfinalize `${SIGN} "%1"` = 0
  !finalize `${SIGN} "%1"` = 0
!endif

!include MUI2.nsh
!include LogicLib.nsh
!include WinVer.nsh
!include x64.nsh

!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Sealroad"
!define WEBVIEW2_KEY "Microsoft\EdgeUpdate\Clients\{F3017226-FE2A-4295-8BDF-00C3A9A7E4C5}"
!define WEBVIEW2_URL "https://go.microsoft.com/fwlink/p/?LinkId=2124703"

Name "Sealroad"
OutFile "${OUT}"
BrandingText "Sealroad ${VERSION}"
InstallDir "$LOCALAPPDATA\Programs\Sealroad"
InstallDirRegKey HKCU "${UNINSTALL_KEY}" "InstallLocation"

VIProductVersion "${NUMERIC_VERSION}"
VIAddVersionKey /LANG=0 "ProductName" "Sealroad"
VIAddVersionKey /LANG=0 "FileDescription" "Sealroad Setup"
VIAddVersionKey /LANG=0 "FileVersion" "${VERSION}"
VIAddVersionKey /LANG=0 "LegalCopyright" "Apache-2.0"

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_LANGDLL_ALLLANGUAGES
!define MUI_LANGDLL_WINDOWTITLE "Sealroad"
!define MUI_LANGDLL_INFO "Language / Sprache"
!define MUI_LANGDLL_REGISTRY_ROOT HKCU
!define MUI_LANGDLL_REGISTRY_KEY "${UNINSTALL_KEY}"
!define MUI_LANGDLL_REGISTRY_VALUENAME "InstallerLanguage"

!define MUI_WELCOMEPAGE_TEXT "$(Welcome)"
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!define MUI_FINISHPAGE_RUN "$INSTDIR\sealroad-desktop.exe"
!define MUI_FINISHPAGE_SHOWREADME
!define MUI_FINISHPAGE_SHOWREADME_TEXT "$(DesktopShortcut)"
!define MUI_FINISHPAGE_SHOWREADME_FUNCTION CreateDesktopShortcut
!insertmacro MUI_PAGE_FINISH
!define MUI_UNCONFIRMPAGE_TEXT_TOP "$(DataIsKept)"
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES

!insertmacro MUI_LANGUAGE "English"
!insertmacro MUI_LANGUAGE "SimpChinese"
!insertmacro MUI_LANGUAGE "German"
!insertmacro MUI_RESERVEFILE_LANGDLL

!macro Text NAME ENGLISH CHINESE GERMAN
  LangString ${NAME} ${LANG_ENGLISH} "${ENGLISH}"
  LangString ${NAME} ${LANG_SIMPCHINESE} "${CHINESE}"
  LangString ${NAME} ${LANG_GERMAN} "${GERMAN}"
!macroend

!insertmacro Text Welcome \
  "Sealroad ${VERSION} will be installed for your user account. You need no administrator's rights.$\n$\nAn installed version is replaced. Your ledger and keys are kept." \
  "将为您的用户账户安装 Sealroad ${VERSION}，无需管理员权限。$\n$\n已安装的版本将被替换，您的账本和密钥会保留。" \
  "Sealroad ${VERSION} wird für Ihr Benutzerkonto installiert. Sie brauchen keine Administratorrechte.$\n$\nEine installierte Version wird ersetzt. Ihr Register und Ihre Schlüssel bleiben erhalten."
!insertmacro Text DesktopShortcut \
  "Create a shortcut on the desktop" \
  "在桌面上创建快捷方式" \
  "Verknüpfung auf dem Desktop anlegen"
!insertmacro Text DataIsKept \
  "The program will be removed. Your ledger, keys and backups are kept." \
  "将删除本程序。您的账本、密钥和备份会保留。" \
  "Das Programm wird entfernt. Ihr Register, Ihre Schlüssel und Sicherungen bleiben erhalten."
!insertmacro Text StillRunning \
  "Sealroad is still running, or its files cannot be changed. Close it, also in any terminal, and try again." \
  "Sealroad 仍在运行，或其文件无法更改。请将其关闭（包括终端中的），然后重试。" \
  "Sealroad läuft noch, oder seine Dateien lassen sich nicht ändern. Beenden Sie es, auch in Terminals, und versuchen Sie es erneut."
!insertmacro Text NoWebView2 \
  "Sealroad's window needs Microsoft Edge WebView2, which is not on this computer. Download it from Microsoft now? Then run the downloaded file." \
  "Sealroad 的窗口需要 Microsoft Edge WebView2，但这台电脑上没有安装。现在从 Microsoft 下载吗？下载后请运行该文件。" \
  "Das Fenster von Sealroad braucht Microsoft Edge WebView2, das auf diesem Computer fehlt. Jetzt von Microsoft herunterladen? Führen Sie danach die heruntergeladene Datei aus."
!insertmacro Text OldWindows \
  "Sealroad needs the 64-bit edition of Windows 10 or later." \
  "Sealroad 需要 64 位的 Windows 10 或更高版本。" \
  "Sealroad braucht Windows 10 oder neuer in der 64-Bit-Ausgabe."

; A running program cannot be opened for writing. One that started this installer to update itself needs a moment to end.
!macro WaitUntilClosed PROGRAM
  StrCpy $1 0
  ${DoWhile} ${FileExists} "$INSTDIR\${PROGRAM}"
    ClearErrors
    FileOpen $0 "$INSTDIR\${PROGRAM}" a
    ${IfNot} ${Errors}
      FileClose $0
      ${Break}
    ${EndIf}
    IntOp $1 $1 + 1
    Sleep 500
    ${If} $1 >= 20
    ${AndIf} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "$(StillRunning)" /SD IDCANCEL IDCANCEL`
      SetErrorLevel 2
      Quit
    ${EndIf}
  ${Loop}
!macroend

Function .onInit
  !insertmacro MUI_LANGDLL_DISPLAY
FunctionEnd

Function un.onInit
  !insertmacro MUI_UNGETLANGUAGE
FunctionEnd

Function CreateDesktopShortcut
  CreateShortcut "$DESKTOP\Sealroad.lnk" "$INSTDIR\sealroad-desktop.exe"
FunctionEnd

; Sets $0 to the version of WebView2, for all users or for this one, or to nothing.
Function FindWebView2
  SetRegView 64
  ReadRegStr $0 HKLM "SOFTWARE\WOW6432Node\${WEBVIEW2_KEY}" "pv"
  ${If} $0 == ""
  ${OrIf} $0 == "0.0.0.0"
    ReadRegStr $0 HKCU "Software\${WEBVIEW2_KEY}" "pv"
  ${EndIf}
  ${If} $0 == "0.0.0.0"
    StrCpy $0 ""
  ${EndIf}
FunctionEnd

Section "Sealroad"
  ${IfNot} ${AtLeastWin10}
  ${OrIfNot} ${RunningX64}
    MessageBox MB_OK|MB_ICONSTOP "$(OldWindows)" /SD IDOK
    SetErrorLevel 2
    Quit
  ${EndIf}
  !insertmacro WaitUntilClosed "sealroad-desktop.exe"
  !insertmacro WaitUntilClosed "sealroad.exe"

  SetOutPath "$INSTDIR"
  File "${FILES}\*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateShortcut "$SMPROGRAMS\Sealroad.lnk" "$INSTDIR\sealroad-desktop.exe"

  WriteRegStr HKCU "${UNINSTALL_KEY}" "DisplayName" "Sealroad"
  WriteRegStr HKCU "${UNINSTALL_KEY}" "DisplayVersion" "${VERSION}"
  WriteRegStr HKCU "${UNINSTALL_KEY}" "DisplayIcon" "$INSTDIR\sealroad-desktop.exe"
  WriteRegStr HKCU "${UNINSTALL_KEY}" "InstallLocation" "$INSTDIR"
  WriteRegStr HKCU "${UNINSTALL_KEY}" "UninstallString" '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${UNINSTALL_KEY}" "QuietUninstallString" '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKCU "${UNINSTALL_KEY}" "NoModify" 1
  WriteRegDWORD HKCU "${UNINSTALL_KEY}" "NoRepair" 1
  SectionGetSize 0 $0
  WriteRegDWORD HKCU "${UNINSTALL_KEY}" "EstimatedSize" $0
SectionEnd

; The terminal program and `sealroad serve` work without WebView2, so its absence fails nothing.
Section "WebView2"
  Call FindWebView2
  !ifdef WEBVIEW2
    ${If} $0 == ""
      InitPluginsDir
      File "/oname=$PLUGINSDIR\webview2.exe" "${WEBVIEW2}"
      ExecWait '"$PLUGINSDIR\webview2.exe" /silent /install'
      Call FindWebView2
    ${EndIf}
  !endif
  ${If} $0 == ""
  ${AndIf} ${Cmd} `MessageBox MB_YESNO|MB_ICONEXCLAMATION "$(NoWebView2)" /SD IDNO IDYES`
    ExecShell "open" "${WEBVIEW2_URL}"
  ${EndIf}
SectionEnd

; Files are deleted by name, because the folder may hold others, even a ledger.
Section "Uninstall"
  !insertmacro WaitUntilClosed "sealroad-desktop.exe"
  !insertmacro WaitUntilClosed "sealroad.exe"
  Delete "$INSTDIR\sealroad-desktop.exe"
  Delete "$INSTDIR\sealroad.exe"
  Delete "$INSTDIR\WebView2Loader.dll"
  Delete "$INSTDIR\verify.html"
  Delete "$INSTDIR\LICENSE.txt"
  Delete "$INSTDIR\THIRD-PARTY-LICENSES.txt"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "$SMPROGRAMS\Sealroad.lnk"
  Delete "$DESKTOP\Sealroad.lnk"
  DeleteRegKey HKCU "${UNINSTALL_KEY}"
SectionEnd
