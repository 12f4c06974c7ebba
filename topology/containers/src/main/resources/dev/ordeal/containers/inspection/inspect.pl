# Runs in a container that shares the processes and the network of a service, and changes nothing.
# Uses only perl-base, which every Debian image has. Arbitrary bytes are printed in hexadecimal.
#
#   snapshot        addresses, processes and TCP sockets
#   read PID PATH   a file or a folder in the container of a process
#   resolve HOST    the IPv4 addresses of a name
#   relay PORT TO   passes requests on to a Unix socket or a loopback address, until it is killed
use strict;

sub content {
  open(my $file, '<', $_[0]) or return undef;
  my $content = '';
  1 while length $content < 1 << 20 && sysread $file, $content, 1 << 16, length $content;
  return $content;
}

sub hex_of { unpack 'H*', $_[0] // '' }

sub inode { join ' ', (stat $_[0])[0, 1] }

sub names {
  opendir(my $folder, $_[0]) or return ();
  return readdir $folder;
}

# Makes paths mean what they mean in the container of a process, also in symbolic links.
sub enter {
  my ($pid) = @_;
  opendir(my $cwd, "/proc/$pid/cwd") or return 0;
  chdir "/proc/$pid/root" or return 0;
  # HAProxy changes its root directory after it has read its files.
  until (inode('.') eq inode('..')) { chdir '..' or return 0 }
  chroot '.' or die "could not enter the root directory of process $pid: $!\n";
  return chdir $cwd;
}

sub snapshot {
  for (`ip -o -4 address show scope global`) { print "address $1\n" if m{ inet ([\d.]+)} }
  my $own = readlink '/proc/self/ns/mnt';
  for my $pid (sort { $a <=> $b } grep { /^\d+$/ } names '/proc') {
    my $mounts = readlink "/proc/$pid/ns/mnt";
    die "could not read process 1: $!\n" if !defined $mounts && $pid == 1;
    next if !defined $mounts || $mounts eq $own;
    my $status = content "/proc/$pid/status";
    my ($parent, $uid) = $status =~ /^PPid:\s+(\d+).*^Uid:\s+\d+\s+(\d+)/ms or next;
    my @files = map { hex_of content "/proc/$pid/$_" } qw(cgroup cmdline environ);
    my @sockets = map { readlink("/proc/$pid/fd/$_") =~ /^socket:\[(\d+)/ } names "/proc/$pid/fd";
    print join(' ', 'process', $pid, $parent, $uid, @files, @sockets), "\n";
  }
  for (map { split /\n/, content "/proc/net/$_" } qw(tcp tcp6)) {
    my @cells = split;
    print "socket @cells[1, 2, 3, 9]\n" if $cells[0] =~ /^\d+:/;
  }
}

sub show {
  my ($pid, $path) = @_;
  enter $pid or return;
  if (-f $path) {
    my $content = content $path;
    print "file\n", hex_of($content), "\n" if defined $content;
  } elsif (-d $path) {
    print "folder\n", map { hex_of($_) . "\n" } grep { -f "$path/$_" } names $path;
  }
}

sub resolve {
  # The firewall of a copy drops queries for outside names.
  $ENV{RES_OPTIONS} = 'timeout:1 attempts:1';
  my (undef, undef, undef, undef, @addresses) = gethostbyname $_[0];
  print join('.', unpack 'C4'), "\n" for @addresses;
}

# One request at a time; each must arrive in one piece, and its answer ends with the connection.
sub relay {
  my ($port, $to) = @_;
  require IO::Socket;
  my $listener = IO::Socket::INET->new(LocalPort => $port, Listen => 8, ReuseAddr => 1) or return;
  enter 1 or return;
  $SIG{PIPE} = 'IGNORE';
  $SIG{ALRM} = sub { die };
  while (my $client = $listener->accept) {
    eval {
      alarm 5;
      sysread $client, my $bytes, 1 << 16 or die;
      my $server = $to =~ m{^/} ? IO::Socket::UNIX->new($to) : IO::Socket::INET->new($to);
      syswrite $server, $bytes;
      print $client $bytes while sysread $server, $bytes, 1 << 16;
    };
    alarm 0;
  }
}

my %commands = (snapshot => \&snapshot, read => \&show, resolve => \&resolve, relay => \&relay);
my ($command, @arguments) = @ARGV;
$commands{$command}->(@arguments);
