<?xml version="1.0" encoding="UTF-8"?>
<!-- Only frames for dialogs and further windows: no menu, no shortcut and no other desktop. The start script fills in the values. -->
<openbox_config xmlns="http://openbox.org/3.4/rc">
  <theme>
    <name>$theme</name>
    <titleLayout>LC</titleLayout>
    <keepBorder>no</keepBorder>
    <font place="ActiveWindow"><name>Inter</name><size>$font_size</size><weight>bold</weight></font>
    <font place="InactiveWindow"><name>Inter</name><size>$font_size</size><weight>bold</weight></font>
  </theme>
  <desktops><number>1</number></desktops>
  <resize><popupShow>Never</popupShow></resize>
  <keyboard/>
  <mouse>
    <context name="Client Titlebar">
      <mousebind button="Left" action="Press"><action name="Focus"/><action name="Raise"/></mousebind>
    </context>
    <context name="Titlebar">
      <mousebind button="Left" action="Drag"><action name="Move"/></mousebind>
      <mousebind button="Left" action="DoubleClick"><action name="ToggleMaximize"/></mousebind>
    </context>
    <context name="Left Right Bottom BLCorner BRCorner TLCorner TRCorner">
      <mousebind button="Left" action="Drag"><action name="Resize"/></mousebind>
    </context>
    <context name="Close">
      <mousebind button="Left" action="Click"><action name="Close"/></mousebind>
    </context>
  </mouse>
  <applications>
    <application role="page"><decor>no</decor><maximized>yes</maximized><layer>below</layer></application>
  </applications>
</openbox_config>
