# shellcheck shell=sh
# Shuts down the host's file systems without writing their logs or dirty pages, as xfstests does to simulate a power cut.
# All processes are stopped first, so that none reports an I/O error, and the link goes down, so that no connection is closed.
# shellcheck disable=SC2016 # Perl's variables
exec perl -e '
  my ($LOOP_MAJOR, $FS_IOC_SHUTDOWN, $NOLOGFLUSH) = (7, 0x8004587d, pack "L", 2);
  # A small disk may cover the data disk.
  my @disks = grep { ((stat $_)[0] >> 8 & 0xfff) == $LOOP_MAJOR } map { open my $disk, "<", $_ or die "$_: $!\n"; $disk } @ARGV;
  @disks && -e "/dev/.boot-id" or die "the host has not booted from its disks\n";
  kill "STOP", -1;
  system qw(ip link set eth0 down);
  ioctl $_, $FS_IOC_SHUTDOWN, $NOLOGFLUSH or die "cannot shut down a file system: $!\n" for @disks;
' /var/lib/etcd /
